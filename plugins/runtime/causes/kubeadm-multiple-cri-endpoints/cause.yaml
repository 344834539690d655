cause: kubeadm-multiple-cri-endpoints
component: runtime
title: kubeadm found multiple CRI endpoints
sentence: 'kubeadm on {node} found multiple container runtimes, and no CRI socket was specified'
object: {flag: --cri-socket, in: kubeadm, actual: missing}
messages:
  - 'Found multiple CRI endpoints on the host. Please define which one do you wish to use'
why: >-
  Both containerd and cri-dockerd (or CRI-O) have a socket on this node. kubeadm commands fail until you specify which
  socket to use. Installing Docker also adds the containerd socket.
impact: kubeadm init, join and reset fail on the node until a CRI socket is specified.
diagnosis: kubeadm reports "found multiple CRI endpoints" or "found multiple CRI sockets".
supports:
  - strong: seen runtime.log.multiple-endpoints
prior: 0.2
explains: [kubelet]
decidedBy: [runtime.sockets]
steps:
  - text: List the CRI sockets.
    command: ls -l /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock
  - text: Pass --cri-socket to kubeadm, and set nodeRegistration.criSocket if you use a configuration file.
    command: kubeadm init --cri-socket unix:///run/containerd/containerd.sock
    risk: >-
      Creates a new cluster. If you need kubeadm join or kubeadm reset instead, run it with the same --cri-socket flag.
  - text: Or stop the unused runtime.
    command: systemctl disable --now cri-docker.socket cri-docker.service
    risk: All containers managed by the stopped runtime will stop.
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/

signatures:
  runtime.log.multiple-endpoints:
    component: runtime
    title: kubeadm found multiple container runtimes
    in: [kubelet.installed]
    pattern: '[Ff]ound multiple CRI (?:endpoints|sockets)'

cause: kubelet-cri-endpoint-wrong
component: kubelet
title: kubelet points to the wrong CRI socket
sentence: >-
  The kubelet on {node} uses {kubelet.endpoint-missing}; {runtime.name} is running but has no socket at that path
object: {flag: --container-runtime-endpoint, in: kubelet, actual: '{kubelet.endpoint-missing}'}
messages:
  - 'failed to run Kubelet: unable to determine runtime API version'
  - 'validate CRI v1 runtime API for endpoint ... no such file or directory'
  - 'the container runtime endpoint address was not specified or empty'
why: >-
  The runtime is running, but the endpoint in the kubelet flags or config is unset, mistyped, or points to dockershim
  (removed in 1.24) or a runtime that is not installed. The kubelet keeps restarting.
impact: The kubelet cannot connect to the runtime and keeps restarting. The node is NotReady.
diagnosis: >-
  The runtime is active, but the socket configured in the kubelet does not exist. The kubelet logs a socket error, has
  failed or keeps restarting.
proof:
  all:
    - kubelet.endpoint-missing exists
    - runtime.unit-active is active
    - any:
        - seen kubelet.log.runtime-socket
        - any:
            - kubelet.unit-sub is auto-restart
            - kubelet.restarts at least 3 and kubelet.started at least now-30s
            - kubelet.unit-active in [activating, failed]
excludedBy: kubelet.healthz is ok
supports:
  - hint: seen kubelet.log.never-healthy
  - strong: seen kubelet.log.endpoint-empty
  - strong: seen kubelet.log.endpoint-form
  - strong: seen kubelet.log.dockershim-socket
  - strong: seen kubelet.log.other-socket
  - moderate: kubelet.endpoint-missing exists
  - moderate:
      all:
        - any: [seen kubelet.log.other-socket within 2 minutes, seen kubelet.log.runtime-socket within 2 minutes]
        - runtime.unit-active is active
  - moderate: kubelet.runtime-endpoint matches dockershim
contradicts:
  - strong: kubelet.healthz is ok
  - strong: kubelet.endpoint-socket exists
  - strong: runtime.unit-active in [inactive, failed]
prior: 0.2
decidedBy: [kubelet.named-files, kubelet.flags, kubelet.config, runtime.sockets]
repair: {if: runtime.name is containerd, flag: --container-runtime-endpoint, in: kubelet, to: 'unix:///run/containerd/containerd.sock'}
steps:
  - text: Compare the configured runtime endpoint with the existing sockets.
    command: grep -rn -i 'container-\?runtime-\?endpoint' {path.kubelet-flags} {path.kubelet-config} /etc/default/kubelet; ls -l /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock
  - text: >-
      Back up the kubelet flags and config, then set the endpoint to the active runtime's socket, e.g.
      unix:///run/containerd/containerd.sock.
    command: cp -a {path.kubelet-flags} {path.kubelet-config} /root/
  - text: Restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
  - text: Also update the Node's cri-socket annotation, or kubeadm upgrade will use the old socket.
    command: kubectl annotate node {node} --overwrite kubeadm.alpha.kubernetes.io/cri-socket=unix:///run/containerd/containerd.sock
    risk: Changes one annotation.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/migrating-from-dockershim/change-runtime-containerd/
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/

facts:
  kubelet.runtime-endpoint: {type: text, from: [kubelet.config, kubelet.flags]}

signatures:
  kubelet.log.other-socket:
    component: kubelet
    title: The kubelet's configured runtime socket does not exist
    in: [kubelet.journal*]
    pattern: '(?:[Ff]ailed to run Kubelet|\"command failed\")[^\n]*dial unix (?P<socket>/\S*?/(?:crio|cri-dockerd|containerd-fake|docker|containerd\.sock/|k3s)\S*?\.sock): (?:connect|getsockopt): no such file or directory'

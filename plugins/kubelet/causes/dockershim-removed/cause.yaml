cause: dockershim-removed
component: kubelet
title: kubelet is configured for dockershim, removed in 1.24
sentence: kubelet {kubelet.version} on {node} is configured to use Docker through dockershim, which has been removed
object: {flag: --container-runtime-endpoint, in: kubelet, actual: '{kubelet.endpoint-missing}'}
messages:
  - 'dial unix /var/run/dockershim.sock: connect: no such file or directory'
  - 'unsupported CRI runtime: "docker"'
  - 'unknown flag: --network-plugin'
  - '[ERROR CRI]: container runtime is not running'
why: >-
  dockershim was removed in kubelet 1.24. Run pods in Docker through cri-dockerd, or directly in the containerd that
  ships with Docker.
impact: The kubelet cannot connect to a runtime. The node is NotReady and starts no pods.
diagnosis: >-
  The kubelet is 1.24 or later, the runtime is Docker, and the configured endpoint is a dockershim socket that does not
  exist.
proof:
  all:
    - kubelet.version-minor at least 24
    - kubelet.endpoint-missing matches dockershim
    - runtime.name is docker

supports:
  - {if: seen kubelet.log.dockershim-socket and (seen kubelet.text.without-dockershim or kubelet.version-minor at least 24), weight: 4}
  - strong: seen kubelet.log.docker-unsupported
contradicts:
  - strong: kubelet.version-minor below 24
prior: 0.3
decidedBy: [kubelet.version, kubelet.flags, runtime.sockets]
steps:
  - text: Check the kubelet version and its runtime socket.
    command: kubelet --version; cat {path.kubelet-flags}; grep -i endpoint {path.kubelet-config}
  - text: Point the kubelet to the containerd socket, then restart the kubelet.
    command: sed -i.bak 's#/var/run/dockershim.sock#/run/containerd/containerd.sock#' {path.kubelet-flags} && systemctl restart {unit.kubelet}
    risk: All pods on the node are recreated.
  - text: Or install cri-dockerd and point the kubelet to its socket.
    command: systemctl enable --now cri-docker.socket
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/migrating-from-dockershim/
  - https://kubernetes.io/blog/2022/02/17/dockershim-faq/

signatures:
  kubelet.log.docker-unsupported:
    component: kubelet
    title: Docker is no longer supported directly as a runtime
    in: ['*']
    pattern:
      - 'unsupported CRI runtime: \\*"docker\\*"'
      - 'unknown flag: --(?:docker-endpoint|docker)\b'
      - 'level=fatal[^\n]*flag provided but not defined: -docker\b'
      - 'Using the docker container runtime requires'
      - 'minikube[^\n]*cri-dockerd[^\n]*not (?:found|installed)'
      - 'NOT_FOUND_CRI_DOCKERD'
      - '--docker is no longer supported'
      - 'container-runtime requires cri-dockerd'
      - 'Unit file cri-docker\.s\w+ does not exist'

  kubelet.text.without-dockershim:
    component: kubelet
    health: healthy
    title: This Kubernetes version does not include dockershim
    in: [host.units]
    pattern: '(?:Kubernetes|[Kk]ubelet\w*|kubeadm|[Vv]ersion\w*)\W{0,12}v?1\.(?:2[4-9]|[3-9]\d)\b'

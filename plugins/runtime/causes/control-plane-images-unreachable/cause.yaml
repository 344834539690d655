cause: control-plane-images-unreachable
component: runtime
title: Control plane images cannot be pulled
sentence: '{node} cannot pull the control plane images: {seen.image}'
object:
  - {image: '{seen.image}', actual: unreachable}
  - {setting: imageRepository, in: ClusterConfiguration}
messages:
  - '[ERROR ImagePull]: failed to pull image'
  - 'failed to pull image ... i/o timeout'
why: >-
  The images for kube-apiserver, etcd and other components are not on the node and cannot be pulled: the registry is
  blocked, its TLS requirements are not met, or the air-gap image archive is missing. No control plane container starts,
  and kubeadm reports it as a kubelet failure.
impact: >-
  Control plane containers do not start and the API server on the node is unavailable. kubeadm fails preflight checks or
  times out.
diagnosis: Logs or kubeadm output show a failed pull of a control plane image, or a missing image archive.
excludedBy:
  all:
    - check apiserver.live is healthy and check controller-manager.healthy is healthy and check scheduler.healthy is healthy
    - not seen runtime.log.control-plane-image within 1 minutes
supports:
  - strong: seen runtime.log.control-plane-image
  - hint: seen runtime.log.control-plane-image and seen kubelet.log.kubeadm-gave-up
  - strong: seen runtime.log.control-plane-images-absent
contradicts:
  - strong: seen runtime.log.content-missing
prior: 0.3
explains: [static-pods, kube-proxy]
decidedBy: [runtime.images, static-pods.named, runtime.journal]
steps:
  - text: Compare the required images with those on the node.
    command: kubeadm config images list; crictl images
  - text: Try pulling the images; if this fails, the error shows the registry and the reason.
    command: kubeadm config images pull
  - text: If the registry is unreachable, configure a mirror or import the images from another host.
    command: ctr -n k8s.io images import images.tar
    risk: 'Images are added to the node; nothing else changes.'
  - text: On air-gapped RKE2, copy the image archive for this exact release to agent/images.
    command: "rke2 --version; mkdir -p /var/lib/rancher/rke2/agent/images && cp rke2-images*.tar.zst /var/lib/rancher/rke2/agent/images/"
    risk: The archive is imported at the next service start.
sources:
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init/#without-internet-connection
  - https://docs.k3s.io/installation/airgap

signatures:
  runtime.log.control-plane-image:
    component: runtime
    title: Control plane image pull failed
    in: ['*']
    pattern: '{term.image-pull-step}[\\"`]*(?P<image>[^\s"\\`]*{term.control-plane-image}[^\s"\\,`]*)[^\n]*(?:{term.unreachable}|EOF|403 Forbidden|unexpected status|x509:|HTTP response to HTTPS client|[Ff]ailed to do request|not found|denied|exit status 1)'

  runtime.log.control-plane-images-absent:
    component: runtime
    title: Image archive is missing or the registry is unavailable
    in: ['*']
    pattern: '(?:get|extract|pull) runtime image\b[^\n]*(?:Get |Head |dial tcp|lookup|unauthorized|denied|not found|timeout)|(?:[Uu]nable to|[Ff]ailed to|could not) (?:find|import|open) [^\n]{0,80}(?:airgap-images|k3s-airgap|rke2-images|images?\.tar)\b'

terms:
  image-pull-step:
    - '(?:ERROR|WARNING) ImagePull\]: (?:[Ff]ailed to pull image|[Cc]ould not pull image) '
    - '[Ff]ailed to pull (?:and unpack )?(?:runtime )?image '
    - '[Ee]rror pulling image '
    - 'pulling image '
    - 'PullImage '
    - 'resolve reference '
    - '[Cc]ould not pull image '
  control-plane-image: 'kube-apiserver|kube-controller-manager|kube-scheduler|/etcd|hyperkube|rke2-runtime|hardened-kubernetes|hardened-etcd|k8s-etcd'

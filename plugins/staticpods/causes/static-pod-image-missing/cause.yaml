cause: static-pod-image-missing
component: static-pods
title: Image in a control plane manifest cannot be pulled (ImagePullBackOff)
sentence: 'A control plane pod on {node} cannot start: its image is not on the node and cannot be pulled'
object:
  - {image: '{static-pods.absent-image}', actual: missing, expected: present}
  - {setting: image, in: '{path.manifests}'}
messages:
  - 'failed to "StartContainer" for "kube-apiserver" with ImagePullBackOff'
  - 'Back-off pulling image'
why: >-
  A static pod's image must be on the node or available from the registry. With a mistyped tag or no outbound access,
  the pod cannot start.
impact: The static pod stays in ErrImagePull or ImagePullBackOff, so its component is down on this node.
diagnosis: >-
  An image specified in a manifest is not on the node. In addition, a control plane component is not running or had an
  image pull error in the last 10 minutes.
proof:
  all:
    - static-pods.absent-image exists
    - any:
        - seen static-pods.log.image-wait within 10 minutes
        - static-pods.running[kube-apiserver] is false and static-pods.absent-image[kube-apiserver] exists
        - static-pods.running[kube-scheduler] is false and static-pods.absent-image[kube-scheduler] exists
        - static-pods.running[kube-controller-manager] is false and static-pods.absent-image[kube-controller-manager] exists
        - static-pods.running[etcd] is false and static-pods.absent-image[etcd] exists
# A stopped kubelet has not tried to pull the image.
excludedBy: kubelet.unit-active is inactive
supports:
  - strong: seen static-pods.log.image-wait
  - moderate: static-pods.absent-image exists
contradicts:
  - strong: static-pods.absent-image does not exist
  - moderate: seen kubelet.log.sandbox-image within 5 minutes
prior: 0.25
decidedBy: [static-pods.named, kubelet.journal]
steps:
  - text: Compare the images on the node with those in the manifests.
    command: 'ctr -n k8s.io images ls -q; grep -H image: {path.manifests}/*.yaml'
  - text: Correct the image name in the manifest, or pull the images for this kubeadm version.
    command: kubeadm config images pull
    risk: If the registry is unreachable, import the image from a file with ctr -n k8s.io images import.
sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-config/#cmd-config-images-pull]

facts:
  static-pods.absent-image:
    type: text
    from: [static-pods.named]
    pattern: ^image absent (?P<subject>\S+) (?P<value>\S+)$
    title: Image specified in a manifest but missing from the node

signatures:
  static-pods.log.image-wait:
    component: static-pods
    title: Control plane pod is waiting for an image pull
    in: [kubelet.journal*, workloads.events, workloads.pods]
    pattern: '(?:kube-system/|name: *|pod=\\*"?kube-system/|pod \\*")?(?P<pod>(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-[\w.-]+)[^\n]*(?:ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName)'

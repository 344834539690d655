cause: sandbox-image-missing-offline
component: runtime
title: Sandbox (pause) image is missing and cannot be pulled
sentence: >-
  {node} cannot start pods: the sandbox image {runtime.sandbox-image} is not on the node and cannot be pulled
object:
  - if: runtime.local-sandbox-image exists
    setting: sandbox image
    in: '{path.runtime-config}'
    actual: '{runtime.sandbox-image}'
    expected: '{runtime.local-sandbox-image}'
  - {image: '{runtime.sandbox-image}', actual: missing, expected: present}
  - {image: '{seen.image}', actual: missing, expected: present}
  - {image: pause, actual: missing, expected: present}
messages:
  - 'failed to get sandbox image'
  - 'failed to pull image ... network is unreachable'
why: >-
  Every pod needs a sandbox created from the pause image. If the image was removed and the registry is unreachable, new
  pods cannot start; existing pods keep running.
impact: >-
  New pods on the node stay in ContainerCreating with FailedCreatePodSandBox events. Running pods are not affected.
diagnosis: The kubelet recently failed to get the sandbox image, and the configured pause image is not on the node.
proof:
  any:
    - all:
        - seen kubelet.log.sandbox-image within 5 minutes
        - any:
            - runtime.use-local-sandbox-image is absent and runtime.unit-active is active
            - given: runtime.use-local-sandbox-image is absent and distribution.service exists
    - all:
        - seen kubelet.log.sandbox-image within 30 minutes
        - runtime.pause-image-count is 0
        - runtime.sandbox-image exists
# sandbox-image-unreachable is the more specific cause.
excludedBy:
  all:
    - seen runtime.log.sandbox-no-registry within 30 minutes and runtime.pause-image-count is 0
    - not seen runtime.log.sandbox-offline within 30 minutes and not seen network.log.no-default-route within 30 minutes
supports:
  - strong: seen kubelet.log.sandbox-image
  - hint: seen runtime.log.sandbox-offline
  - moderate: runtime.pause-image-count is 0
  - moderate: seen runtime.log.sandbox-offline and runtime.pause-image-count is 0
prior: 0.2
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.images, runtime.journal]
repair:
  if: runtime.name is containerd and runtime.file-present is true and runtime.local-sandbox-image exists
  changes:
    - if: runtime.file-version is 2
      setting: plugins."io.containerd.grpc.v1.cri".sandbox_image
      in: '{path.runtime-settings}'
      to: '{runtime.local-sandbox-image}'
    - if: 'runtime.file-version in [3, 4]'
      setting: plugins."io.containerd.cri.v1.images".pinned_images.sandbox
      in: '{path.runtime-settings}'
      to: '{runtime.local-sandbox-image}'
steps:
  - text: Check whether the configured pause image is among the images on the node.
    command: ctr -n k8s.io images ls -q | grep pause
  - text: Import the pause image from another host.
    command: ctr -n k8s.io images import pause.tar
    risk: 'One image is added to the node; nothing else changes.'
  - text: Or set the sandbox image in config.toml to one that is on the node, then restart containerd.
    command: systemctl restart containerd
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
sources: [https://kubernetes.io/docs/setup/production-environment/container-runtimes/]

facts:
  runtime.local-sandbox-image: {type: text, from: [runtime.answer], pattern: '^sandbox-image local (?P<value>\S+)$'}
  runtime.pause-images: {type: list, from: [runtime.images]}
  runtime.sandbox-image: {type: text, from: [runtime.config, runtime.cri-info, runtime.crio-config]}
  runtime.use-local-sandbox-image:
    type: text
    from: [runtime.answer]
    pattern: ^sandbox-image (?P<value>present|absent) (?P<subject>\S+)$
    title: Presence of the configured sandbox image on the node

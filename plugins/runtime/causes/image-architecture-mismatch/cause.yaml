cause: image-architecture-mismatch
component: workloads
title: Image CPU architecture mismatch (exec format error)
sentence: An image used on {node} is built for a different CPU architecture
object: {apiField: spec.containers.image, in: Pod}
messages:
  - 'exec format error'
  - 'no match for platform in manifest'
  - 'no matching manifest for ... in the manifest list entries'
why: >-
  The image contains binaries for a different CPU architecture, usually amd64 on an arm64 node or vice versa. The pull
  succeeds but the container exits immediately, which can look like an application crash or low memory.
impact: >-
  Containers exit immediately (CrashLoopBackOff), or the image cannot be pulled for this platform (ImagePullBackOff).
diagnosis: >-
  "exec format error" or "no match for platform in manifest" in the logs points to this cause. To confirm, compare the
  image and node architectures.
supports:
  - strong: seen workloads.log.other-cpu
  - strong: seen workloads.log.no-platform
contradicts:
  - strong: seen workloads.log.program-of-node
prior: 0.35
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [host.system, runtime.images, workloads.log]
steps:
  - text: Compare the image and node architectures.
    command: uname -m; crictl inspecti {your.image} | grep -i architecture
  - text: 'Use an image built for the node''s architecture, or a multi-arch image.'
    command: docker buildx imagetools inspect {your.image}
  - text: 'If the architecture matches, the image may be corrupted: remove it and pull it again.'
    command: crictl rmi {your.image} && crictl pull {your.image}
sources:
  - https://docs.docker.com/build/building/multi-platform/
  - https://kubernetes.io/docs/concepts/containers/images/#multi-architecture-images-with-image-indexes

signatures:
  workloads.log.program-of-node:
    component: workloads
    health: healthy
    title: Failing binary is on the node, not in an image
    in: ['*']
    pattern: 'fork/exec /\S+: exec format error'

  workloads.log.other-cpu:
    component: workloads
    title: Binary is built for a different CPU architecture
    in: ['*']
    pattern: 'exec format error'

  workloads.log.no-platform:
    component: workloads
    title: Image is not available for this CPU architecture
    in: ['*']
    pattern: 'no match for platform in manifest|no matching manifest for \w+/\w+|does not match the (?:specified|detected host) platform|no image found in (?:manifest list|image index) for architecture|incompatible image architecture'

cause: k3s-image-archive-damaged
component: runtime
title: Air-gap image archive import failed
sentence: 'Images are missing on {node}: the service failed to import an image archive'
object: {file: '{seen.archive}'}
messages:
  - 'Error encountered while importing /var/lib/rancher/k3s/agent/images/...'
  - 'failed to get sandbox image'
why: >-
  Without a registry, k3s and RKE2 import images from the archives in agent/images on every start. An archive truncated
  during copying is skipped with a single log line.
impact: Images from the archive are missing, so pods are stuck in ContainerCreating or ImagePullBackOff.
diagnosis: The log shows a failed archive import and recent failures to get the sandbox image.
proof: seen runtime.log.k3s-archive and seen kubelet.log.sandbox-image within 10 minutes
supports:
  - strong: seen runtime.log.k3s-archive and seen kubelet.log.sandbox-image
prior: 0.6
decidedBy: [kubelet.journal]
steps:
  - text: Verify the archive against the release checksum.
    command: 'ls -l {seen.archive}; sha256sum {seen.archive}'
  - text: Copy the archive again and restart the service.
    command: 'systemctl restart {unit.kubelet}'
sources:
  - https://docs.k3s.io/installation/airgap

signatures:
  runtime.log.k3s-archive:
    component: runtime
    title: Air-gap image archive import failed
    in: ['*']
    pattern: 'Error encountered while importing (?P<archive>/\S+/agent/images/[^\s:]+): '

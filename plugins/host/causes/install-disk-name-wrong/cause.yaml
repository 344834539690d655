cause: install-disk-name-wrong
component: host
title: Configured install disk does not exist
sentence: Configured install disk does not exist
object: {resource: disk, actual: missing}
messages:
  - 'specified install disk does not exist'
why: >-
  Disk names (sda, vda, xvda, nvme0n1, mmcblk0) depend on the hardware and driver, and their order can change between
  boots. With a wrong name, installation fails before Kubernetes starts.
impact: OS installation fails, so Kubernetes never starts on the node.
diagnosis: The installer reports that the install disk does not exist or that no disk matches the selector.
proof: seen host.log.install-disk
supports:
  - strong: seen host.log.install-disk
prior: 0.3
decidedBy: [host.storage]
steps:
  - text: List the node's disks.
    command: talosctl get disks --insecure --nodes ADDRESS || lsblk -d -o NAME,SIZE,MODEL
  - text: Select an existing install disk, preferably by size, model, or serial number.
    risk: All data on the selected disk will be lost.
sources:
  - https://github.com/siderolabs/talos/issues/5469
  - https://github.com/siderolabs/talos/issues/4507
  - https://www.talos.dev/latest/reference/configuration/v1alpha1/config/

signatures:
  host.log.install-disk:
    component: host
    title: Install disk not found
    in: ['*']
    pattern:
      - 'specified install disk does not exist'
      - 'no disks? (?:matched|found matching|matches)[^\n]*(?:selector|expression)'
      - 'no disk found (?:with|for) (?:provided|the)'
      - 'install(?:ation)? (?:disk|device) \S+ (?:not found|does not exist)'
      - '(?:disk|device) \\*"?/dev/\w+\\*"? (?:not found|does not exist|is not a block device)'
      - '(?:\[talos\]|installer|install sequence)[^\n]*(?:l?stat|open|[Oo]pening) \W?/dev/(?:sd|vd|xvd|nvme|mmcblk)\w+\W{0,2}:? [Nn]o such (?:file|device)'

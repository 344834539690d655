# containerd writes this to agent/containerd/containerd.log; the service's journal may only say that containerd exited.
cause: k3s-containerd-sandbox-record-lost
component: runtime
title: containerd crashes on incomplete sandbox metadata
sentence: containerd on {node} cannot load the stored sandbox {seen.sandbox}
object: {file: '{path.runtime-data}'}
messages:
  - 'failed to recover state: failed to get metadata for stored sandbox'
why: >-
  A power loss or crash left a sandbox without metadata. containerd exits on every start, and k3s or RKE2 exits with it. Releases since March 2025
  bundle a containerd version with a fix.
impact: containerd crashes on every start and takes k3s or RKE2 down with it. The node is NotReady.
diagnosis: containerd logs that it cannot load the metadata of a stored sandbox.
proof: seen runtime.log.k3s-sandbox-record and seen runtime.log.k3s-sandbox-record within 10 minutes
supports:
  - strong: seen runtime.log.k3s-sandbox-record within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Find the containerd data directory on this node.
    command: ls -d /var/lib/containerd /var/lib/rancher/*/agent/containerd /var/lib/k0s/containerd
  - text: >-
      Upgrade containerd or the distribution that bundles it. If you cannot upgrade, stop the service and all containers (k3s-killall.sh,
      rke2-killall.sh), rename the containerd data directory, and start the service. Volumes and the datastore are stored elsewhere.
    risk: All containers on this node are recreated, and all images are pulled again.
sources:
  - https://github.com/k3s-io/k3s/issues/11973
  - https://github.com/rancher/rke2/issues/7944
  - https://github.com/containerd/containerd/issues/10848

signatures:
  runtime.log.k3s-sandbox-record:
    component: runtime
    title: containerd crashes on incomplete sandbox metadata
    in: ['*']
    pattern: 'failed to recover state: failed to get metadata for stored sandbox \\*"(?P<sandbox>[0-9a-f]{1,12})'

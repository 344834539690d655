cause: nfs-client-missing
component: host
title: The NFS client is not installed on the node
sentence: 'A pod on {node} needs an NFS volume, but the node has no NFS client (mount.nfs)'
object: {program: mount.nfs, actual: missing, expected: present}
messages:
  - 'mount: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program'
why: The kubelet mounts an NFS volume with the programs of the node, so every node that can get such a pod needs the client.
impact: Pods with NFS volumes stay in ContainerCreating on the node.
diagnosis: The kubelet has tried to mount the NFS volume of a pod, and mount.nfs is missing.
proof: host.missing-storage-client is mount.nfs
prior: 0.2
explains: [workloads]
decidedBy: [host.packages]
steps:
  - text: Install the NFS client. The kubelet retries the mount within two minutes.
    command: apt-get install nfs-common || dnf install nfs-utils || zypper install nfs-client
    risk: The package starts rpcbind, which listens on port 111.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#nfs
  - https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/120

facts:
  host.missing-storage-client: {type: text, from: [host.packages], pattern: '^missing (?P<value>[\w.]+)'}
  host.package-installer: {type: text, from: [host.packages], pattern: '^installer (?P<value>\S+)'}

cause: inodes-exhausted
component: host
title: File system is out of inodes
sentence: >-
  {subject} on {node} has used {host.inodes-used-percent}% of its inodes: files cannot be created, regardless of free
  space
object: {mount: '{subject}', actual: 'inode {host.inodes-used-percent}%'}
messages:
  - 'The node was low on resource: inodes'
  - 'no space left on device'
  - 'Attempting to reclaim inodes'
why: >-
  Each file uses an inode, and the inode count is fixed when the file system is created. Below 5% free, the kubelet
  reports DiskPressure and evicts pods; at zero, processes get "no space left on device" on a half-empty disk.
impact: >-
  The node reports DiskPressure and evicts pods. With no inodes left, file creation fails with "no space left on
  device".
diagnosis: df -i shows at least 95% inode usage on a file system that Kubernetes writes to.
proof: host.inodes-used-percent at least 95
excludedBy:
  any:
    - host.etcd-inodes-used-percent at least 99 and check etcd.answering is failed
    # XFS makes inodes from free blocks, so it reports none on a full disk.
    - host.filesystem is xfs and host.disk-used-percent at least 100
prior: 0.3
explains: [kubelet]
decidedBy: [host.disks]
steps:
  - text: Find the directories with the most files.
    command: du --inodes -x --max-depth=4 {subject} | sort -n | tail -20
  - text: Delete unneeded files such as old sessions, mail queues, and unused images.
    command: crictl rmi --prune
    risk: Images are pulled again when needed; never modify {path.etcd-data}
sources: [https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/]

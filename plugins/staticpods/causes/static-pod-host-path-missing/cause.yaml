cause: static-pod-host-path-missing
component: static-pods
title: Static pod hostPath does not exist
sentence: '{subject} on {node} cannot start: a host path that it mounts is missing or has the wrong type'
object:
  - {if: static-pods.bad-host-path exists, setting: hostPath, in: '{path.manifests}/{subject}.yaml', actual: '{static-pods.bad-host-path}'}
  - {file: '{seen.path}'}
  - {setting: hostPath, in: '{path.manifests}'}
messages:
  - 'hostPath type check failed: ... is not a file'
  - 'hostPath type check failed: ... is not a directory'
why: >-
  A hostPath of type Directory, File or Socket must exist before the pod starts. The kubelet waits indefinitely, and the container logs nothing
  because it never runs. Typically, the manifest references an audit policy, encryption configuration or log directory that exists only on another
  node.
impact: The static pod never starts (FailedMount), so its component is down on this node.
diagnosis: A hostPath in a static pod manifest does not exist on the node or does not match its declared type.
proof: static-pods.bad-host-path exists
supports:
  - strong: static-pods.bad-host-path exists
  - strong: seen static-pods.log.host-path
prior: 0.25
decidedBy: [static-pods.host-paths, kubelet.journal]
steps:
  - text: Find the failing hostPath.
    command: 'grep -n -A2 hostPath: {path.manifests}/*.yaml; journalctl -u {unit.kubelet} --since -10min | grep ''hostPath type check failed'''
  - text: 'Copy the missing file from another control plane node, or create the missing directory. The kubelet retries the mount within 2 minutes.'
  - text: >-
      Or back up the manifest to another directory, then remove the hostPath volume, its mount and the flag that uses
      the path.
    command: cp -a {path.manifests} /root/manifests.before
    risk: Only creates a backup.
sources:
  - https://kubernetes.io/docs/concepts/storage/volumes/#hostpath
  - https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/

signatures:
  static-pods.log.host-path:
    component: static-pods
    title: hostPath type check failed
    in: ['*']
    pattern: 'hostPath type check failed: (?P<path>\S+) is not a (?P<kind>directory|file|socket file|character device|block device)'

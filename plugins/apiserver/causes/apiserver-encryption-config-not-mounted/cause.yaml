cause: apiserver-encryption-config-not-mounted
component: apiserver
title: Encryption configuration is not mounted in the kube-apiserver pod
sentence: kube-apiserver on {node} references an encryption configuration file that is not mounted in its pod
object:
  - {mount: '{apiserver.flag-encryption-provider-config}', in: kube-apiserver, actual: missing, expected: present}
  - {setting: volumeMounts, in: '{path.manifests}/kube-apiserver.yaml'}
messages:
  - 'error opening encryption provider configuration file ... no such file or directory'
why: >-
  The container can access only the host paths that the manifest mounts. The --encryption-provider-config file exists on
  the host, but no hostPath volume mounts it, so kube-apiserver exits immediately with "no such file".
impact: kube-apiserver is in CrashLoopBackOff, and the API on this node is unavailable.
diagnosis: 'The manifest sets --encryption-provider-config, but the file is not mounted in the pod, and /livez fails.'
proof:
  all:
    - apiserver.unmounted-file matches "(?i)enc"
    - apiserver.flag-encryption-provider-config exists
    - not apiserver.livez in [200, 401, 403]
excludedBy: apiserver.livez is 200 or apiserver.named-file[*enc*] in [absent, unmounted]
supports:
  - moderate: seen apiserver.log.encryption-file-missing
  - moderate: seen apiserver.log.encryption-file-missing within 1 minutes
  - strong: apiserver.unmounted-file matches "(?i)enc"
  - hint:
      all: [seen apiserver.log.encryption-file-missing within 60 minutes, seen apiserver.log.encryption-file-listed]
contradicts:
  - hint: apiserver.unmounted-file does not exist
prior: 0.15
decidedBy: [apiserver.manifest, apiserver.log]
steps:
  - text: Back up kube-apiserver.yaml outside the manifests directory.
    command: cp -a {path.manifests}/kube-apiserver.yaml /root/
  - text: >-
      In kube-apiserver.yaml, add a hostPath volume for the directory that contains the encryption configuration and
      mount it read-only at the same path.
    command: vi {path.manifests}/kube-apiserver.yaml
    risk: Saving the file restarts kube-apiserver
sources: [https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/]

signatures:
  apiserver.log.encryption-file-listed:
    component: apiserver
    health: healthy
    title: Encryption configuration exists on the host
    pattern: ^-r[w-]\S{7,9}\s+\d+\s.*\s\S*enc\S*\.ya?ml$

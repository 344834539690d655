cause: apiserver-file-not-mounted
component: apiserver
title: File referenced by a kube-apiserver flag is not mounted in the pod
sentence: 'kube-apiserver on {node} cannot open {seen.file}: the file is not mounted in its pod'
object:
  - {mount: '{seen.file}', in: kube-apiserver, actual: missing, expected: present}
  - {setting: volumeMounts, in: '{path.manifests}/kube-apiserver.yaml'}
messages:
  - 'loading audit policy file: failed to read file path ... no such file or directory'
  - 'The connection to the server ...:6443 was refused - did you specify the right host or port?'
why: >-
  The container can access only the host paths that the manifest mounts. A new flag that references a file also needs a
  hostPath volume and a volumeMount; otherwise kube-apiserver exits immediately with "no such file".
impact: kube-apiserver is in CrashLoopBackOff, and the API on this node is unavailable.
diagnosis: >-
  kube-apiserver recently logged that it cannot open a file, and /livez fails. The file exists on the host but is not mounted in the pod.
proof:
  all:
    - seen apiserver.log.named-file-missing within 10 minutes
    - apiserver.unmounted-file exists
    - not apiserver.named-file in [absent, unmounted]
    - not apiserver.livez in [200, 401, 403]
excludedBy: apiserver.livez is 200 or apiserver.named-file in [absent, unmounted]
supports:
  - strong: seen apiserver.log.named-file-missing and seen apiserver.log.named-file-listed
prior: 0.15
decidedBy: [apiserver.manifest, apiserver.log]
steps:
  - text: >-
      In kube-apiserver.yaml, add a hostPath volume for the file's directory and a volumeMount with the same path. Do
      not leave a copy of the manifest in the manifests directory.
    command: vi {path.manifests}/kube-apiserver.yaml
    risk: The kubelet restarts the API server as soon as the file is saved
sources: [https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#log-backend]

signatures:
  apiserver.log.named-file-missing:
    component: apiserver
    title: kube-apiserver cannot open a file specified in one of its flags
    pattern: '(?:audit policy|admission control|auth(?:entication|orization) config|egress selector|tracing config|oidc|token)[^\n]*open (?P<file>/[^\s:"\\]+): no such file or directory'

  apiserver.log.named-file-listed:
    component: apiserver
    health: healthy
    title: Possible API server configuration or policy file found on the host
    in: ['*']
    pattern: '^-r[w-]\S{7,9}\s+\d+\s.*\s\S*(?:audit|policy|admission|auth|oidc|egress|tracing|token)\S*\.(?:ya?ml|json|crt|pem|csv)$'

cause: apiserver-encryption-config-invalid
component: apiserver
title: Invalid encryption configuration
sentence: kube-apiserver on {node} rejects its encryption configuration
object:
  - {file: '{apiserver.flag-encryption-provider-config}', actual: invalid, expected: valid}
  - {flag: --encryption-provider-config, in: kube-apiserver}
messages:
  - 'error decoding encryption provider configuration'
  - 'secret is not of the expected length'
  - 'could not obtain secret for named key'
why: >-
  kube-apiserver exits at startup if the --encryption-provider-config file has a key of the wrong length or a misspelled
  field.
impact: kube-apiserver is in CrashLoopBackOff, and the API on this node is unavailable.
diagnosis: The kube-apiserver log shows an encryption configuration error, typically with /livez failing.
supports:
  - strong: seen apiserver.log.encryption within 60 minutes and not apiserver.livez in [200, 401, 403]
  - moderate: seen apiserver.log.encryption within 10 minutes
  - strong: seen apiserver.log.encryption-invalid
contradicts:
  - strong: seen apiserver.log.encryption-file-missing
prior: 0.1
decidedBy: [apiserver.log]
steps:
  - text: Find the file specified in --encryption-provider-config, then look for the error in the kube-apiserver log.
    command: grep encryption-provider-config {path.manifests}/kube-apiserver.yaml; crictl logs --tail 5 $(crictl ps -a --name '^kube-apiserver$' -q | head -n 1)
  - text: Back up the encryption configuration.
    command: f=$(sed -n 's/^ *- --encryption-provider-config=//p' {path.manifests}/kube-apiserver.yaml); cp -a "$f" /root/encryption.bak-$(date +%Y%m%d%H%M%S)
  - text: >-
      Fix the reported error in the encryption configuration. If data is already encrypted, keep all keys in the same
      order. For aescbc and secretbox, use a base64-encoded 32-byte key.
    command: vi $(sed -n 's/^ *- --encryption-provider-config=//p' {path.manifests}/kube-apiserver.yaml)
    risk: 'Never discard an old key: data encrypted with it becomes unreadable'
  - text: Restart the kubelet to start kube-apiserver immediately, then verify that Secrets are readable.
    command: systemctl restart {unit.kubelet} && sleep 30 && kubectl --kubeconfig {path.admin-kubeconfig} get secrets -A -o name | tail -n 3
    risk: Running pods are not affected
sources: [https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/]

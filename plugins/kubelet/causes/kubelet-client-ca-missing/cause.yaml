cause: kubelet-client-ca-missing
component: kubelet
title: kubelet client CA file is missing
sentence: 'The kubelet on {node} exits at startup: its clientCAFile {kubelet.client-ca-missing} does not exist'
object:
  - {certificate: '{kubelet.client-ca-missing}', actual: missing, expected: present}
  - {certificate: '{seen.file}', actual: missing, expected: present}
  - {setting: authentication.x509.clientCAFile, in: '{path.kubelet-config}'}
messages:
  - 'unable to load client CA file ... open {path.kubernetes}/pki/ca.crt: no such file or directory'
why: >-
  The kubelet authenticates clients with the CA in clientCAFile and does not start without that file. A running control plane keeps working because it
  has the CA in memory.
impact: >-
  The kubelet does not start, and the node becomes NotReady. Control plane containers that are already running keep
  working.
diagnosis: >-
  The file set in clientCAFile does not exist. In addition, the kubelet has logged a client CA error, has failed or
  keeps restarting.
proof:
  all:
    - kubelet.client-ca-missing exists
    - any:
        - seen kubelet.log.client-ca
        - any:
            - kubelet.unit-sub is auto-restart
            - kubelet.restarts at least 3 and kubelet.started at least now-30s
            - kubelet.unit-active in [activating, failed]
excludedBy: kubelet.healthz is ok
supports:
  - strong: seen kubelet.log.client-ca-cut
  - strong: seen kubelet.log.client-ca
  - strong: kubelet.client-ca-missing exists
contradicts:
  - strong: kubelet.healthz is ok
prior: 0.3
decidedBy: [kubelet.named-files, kubelet.journal]
steps:
  - text: Check which files are missing from the PKI directory.
    command: ls -l {path.pki}/
  - text: Copy ca.crt (never the key) from another node, or extract it from kubelet.conf on any node.
    command: '[ -s {path.ca-cert} ] || sed -n ''s/.*certificate-authority-data: //p'' {path.kubelet-kubeconfig} | base64 -d > {path.ca-cert}'
    risk: 'Recreates ca.crt; compare it with the copy on another node.'
  - text: Restart the kubelet and verify that /healthz returns ok.
    command: systemctl restart {unit.kubelet}; sleep 5; curl -s http://127.0.0.1:10248/healthz
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
  - https://kubernetes.io/docs/setup/best-practices/certificates/

signatures:
  kubelet.log.client-ca-cut:
    component: kubelet
    title: The kubelet cannot load its client CA file (truncated log line)
    in: [kubelet.journal*]
    pattern: '[Uu]nable to load client CA file /?[^\s:"]*(?:: ?(?:o|op|ope|open(?: /[^\s:]*)?)?)?(?:…|\.{3}|>)?\s*$'

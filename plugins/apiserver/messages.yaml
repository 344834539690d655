# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  encryption-key-missing:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: '(?:unable to transform key|failed to decrypt|Internal error occurred).*(?:no matching (?:prefix|key)|identity transformer tried to read encrypted|invalid padding)'
    title: 'The encryption configuration lacks the key that encrypted the stored data'
    object: {flag: --encryption-provider-config, in: kube-apiserver}
    steps:
      - text: 'Restore the previous provider and key on every API server. Do not delete the unreadable objects.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/']

  webhook-ca-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'failed calling webhook \W+(?P<object>[\w.-]+).*x509: certificate signed by unknown authority'
    title: 'The caBundle of the webhook {object} does not match its certificate'
    object: {apiField: clientConfig.caBundle, in: 'Webhook {object}', actual: invalid}
    steps:
      - text: 'Update the caBundle in the webhook configuration, or rerun the Job or controller that injects it.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/']

  kubelet-access-denied:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'Forbidden \(user=(?P<object>[^,]+), verb=\w+, resource=nodes, subresource\S*=\W?proxy'
    title: 'RBAC does not allow {object} to use the kubelet API'
    object: {apiObject: 'User {object}'}
    steps:
      - text: 'Give the API server a kubelet client certificate whose user is bound to system:kubelet-api-admin. Never bind system:anonymous.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/']

  service-range-full:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'failed to allocate a (?P<object>serviceIP|nodePort): range is full'
    title: 'The {object} range is exhausted'
    object: {resource: '{object}', actual: full}
    steps:
      - text: 'Delete unused Services, or extend the range.'
    sources: ['https://kubernetes.io/docs/tasks/network/extend-service-ip-ranges/']

  service-range-too-large:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'service-cluster-ip-range\S* is too large|specified service subnet is too large'
    title: 'The Service CIDR is too large'
    object: {flag: --service-cluster-ip-range, in: kube-apiserver}
    steps:
      - text: 'Use at most a /12 for IPv4 and a /108 for IPv6.'
    sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/']

  audit-policy-invalid:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'loading audit policy file: (?:failed decoding|loaded illegal policy|unknown group version|\[?rules\[)'
    title: 'The audit policy file is invalid'
    object: {flag: --audit-policy-file, in: kube-apiserver}
    steps:
      - text: 'Use audit.k8s.io/v1 with at least one valid rule.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/']

  certificate-without-san:
    order: 20
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: 'x509: certificate relies on legacy Common Name field'
    title: 'The server certificate has only a Common Name and no SAN'
    object: {setting: subjectAltName, actual: missing}
    steps:
      - text: 'Reissue the certificate with the host name in subjectAltName.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/']

# Faults between objects that each look healthy, and controllers that are kept from their work.
signatures:
  add-on-setting-removed:
    order: 89
    kind: dependency
    in: [workloads.policies]
    scope: cluster
    suspected: true
    pattern: '^- (?P<object>(?:DaemonSet|Deployment) (?P<name>kube-system/\S+) without (?P<detail>.+))'
    error: '[ "]{name}[ -]'
    title: 'A kubeadm default was removed from an add-on: {object}'
    object: {apiField: '{detail}', in: '{name}', actual: missing}
    steps:
      - text: 'Compare the object with its previous version and roll back the change.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/']

  policy-denies:
    order: 79
    kind: dependency
    in: [workloads.events]
    scope: cluster
    suspected: true
    pattern: '^\S+ (?P<owner>\S+) FailedCreate .*(?P<object>ValidatingAdmissionPolicy ''(?P<name>[^'']+)'' with binding ''[^'']+'') denied request: (?P<detail>.{1,200}?)(?: \(x\d+\))?$'
    error: ' {owner} .*lacks-pods'
    title: '{object} denies the pods of {owner}: {detail}'
    object: {apiObject: 'ValidatingAdmissionPolicy {name}'}
    steps:
      - text: 'Narrow the policy or webhook match rules, or change the request so that it is allowed.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/']

  pod-sub-path:
    order: 32
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    pattern: '^\S+ Container (?P<pod>\S+) .*/volume-subpaths/(?P<volume>[\w-]+)/\S+ to rootfs at \W*?(?P<object>/[\w./-]+).*not a directory'
    error: ' {workload} .*/volume-subpaths/{volume}/'
    title: 'Pod {pod} cannot mount a subPath of volume {volume} at {object}: one is a directory and the other is a file'
    object: {apiField: spec.containers.volumeMounts.subPath, in: 'Pod {pod}'}
    why: If the volume has no such key or file, the kubelet creates a directory with that name.
    steps:
      - text: Check that subPath names an existing key or file, and that mountPath includes the file name.
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath']

problems:
  corefile-unusable:
    order: 71
    kind: stuck
    fact: coredns.corefile-mistake
    quotes: false
    ends: true
    component: coredns
    title: 'The Corefile in ConfigMap kube-system/coredns does not serve cluster names'
    object: {apiField: data.Corefile, in: 'ConfigMap kube-system/coredns'}
    steps:
      - text: 'Correct the server block in the Corefile.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  account-missing:
    order: 22
    kind: dependency
    fact: workloads.missing-account
    scope: cluster
    suspected: true
    error: ' {detail} .*(?:Unauthorized|provide credentials|failed to fetch token)'
    title: '{object} does not exist, so the API server rejects the token of {detail}'
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: 'Recreate the ServiceAccount, then restart its pods.'
    sources: ['https://kubernetes.io/docs/concepts/security/service-accounts/']

  approval-binding-missing:
    order: 19
    kind: dependency
    fact: workloads.unbound-user
    scope: cluster
    suspected: true
    pattern: ' kubeadm:node-autoapprove-'
    error: 'client-kubelet state= '
    title: '{object} is missing or no longer includes {detail}'
    object: {apiObject: '{object}'}
    steps:
      - text: 'Restore the bindings with kubeadm init phase bootstrap-token.'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/']

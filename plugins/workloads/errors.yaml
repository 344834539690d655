# Errors that name the object to change. They are recognized in any source: a log, an event or the status of an object.
signatures:
  admission-denied:
    order: 24
    kind: reason
    scope: cluster
    pattern: '(?P<object>(?:Validating|Mutating)AdmissionPolicy ''[^'']+''|admission webhook "[^"]+")(?: with binding \S+)? denied'
    title: '{object} denies the request'
    object: {apiObject: '{object}'}
    why: Admission rules also apply to system components, unless those are exempted.
    steps:
      - text: 'Narrow the policy or webhook match rules, or change the request so that it is allowed.'
        command: 'kubectl get validatingadmissionpolicybindings,validatingwebhookconfigurations'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  quota-exceeded:
    order: 24
    kind: reason
    scope: cluster
    pattern: '(?:exceeded|failed) quota: (?P<object>[\w.-]+)'
    title: 'ResourceQuota {object} rejects new objects'
    object: {apiObject: 'ResourceQuota {object}'}
    steps:
      - text: Raise the quota, or set the resource requests that it requires.
        command: 'kubectl get resourcequota -A'
        risk: The namespace can use more resources.
    sources: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/']

  reference-missing:
    order: 25
    kind: reason
    pattern:
      - '(?i:(?P<object>(?:configmap|secret|serviceaccount|persistentvolume(?:claim)?|storageclass|runtimeclass|resourceclaim\w*|resource claim template)(?:s|es|\.[\w.]+)? \\?"[\w.-]+\\?")) not found'
      - 'no (?P<class>PriorityClass with name \S+) was found'
      - '(?P<device>device class \S+) does not exist'
      - '(?:couldn.t find|non-existent \w+) (?P<key>key:? .+)'
      - 'no (?P<handler>runtime for \\?"[\w.-]+\\?") is configured'
      - '(?P<driver>driver name \S+) not found in the list'
    title: Pod references an object that does not exist
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: 'Create {object}, or correct the reference to it in the pod spec.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  taint-not-tolerated:
    order: 26
    kind: reason
    scope: cluster
    pattern: 'taint \{(?P<object>(?:[^n]|n[^o]|no[^d])[^}]*)\}'
    title: 'The pod does not tolerate the taint {object}'
    object: {apiField: spec.taints, in: Node, actual: '{object}'}
    steps:
      - text: 'Remove the taint, or add a toleration.'
        command: 'kubectl describe nodes | grep -A2 Taints'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/']

  pod-security:
    order: 24
    kind: reason
    scope: cluster
    pattern: 'violates PodSecurity \\?"(?P<object>[\w:.]+)'
    title: The pod violates the namespace's pod-security.kubernetes.io/enforce level ({object})
    object: {apiField: metadata.labels.pod-security.kubernetes.io/enforce, in: Namespace, actual: '{object}'}
    steps:
      - text: Adjust the pod's securityContext or the namespace label.
        command: 'kubectl get namespaces --show-labels'
    sources: ['https://kubernetes.io/docs/concepts/security/pod-security-admission/']

  sysctl-forbidden:
    order: 25
    kind: reason
    pattern: 'forbidden sysctl: \W*(?P<object>[\w.]+)'
    title: A pod sets sysctl {object}, which is not in the kubelet's allowedUnsafeSysctls
    object: {apiField: spec.securityContext.sysctls, in: Pod, actual: '{object}'}
    steps:
      - text: Correct the sysctls in the pod template.
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/']

  reference-terminating:
    order: 25
    kind: reason
    scope: cluster
    pattern: '(?P<object>\w+ \\?"[\w.-]+\\?") is being deleted|in (?P<space>namespace \S+) because it is being terminated'
    title: Pod references an object that is being deleted
    object: {apiObject: '{object}', actual: Terminating}
    steps:
      - text: Wait until {object} is deleted, then recreate it.
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

cause: workload-refused-by-rule
component: workloads
title: Admission control rejects new pods (FailedCreate)
sentence: 'Admission control rejects new pods'
object: {resource: admission control, actual: '{seen.rule}'}
messages:
  - 'Error creating: pods ... is forbidden'
  - 'is forbidden: exceeded quota'
  - 'is forbidden: violates PodSecurity'
  - 'admission webhook ... denied the request'
why: >-
  The API server rejects the controller's request to create a pod because of a quota, a limit, the namespace's Pod Security level, a missing
  ServiceAccount or a webhook. The pod is never created, so kubectl get pods shows nothing; the error is an event on the ReplicaSet, StatefulSet,
  DaemonSet or Job.
impact: New pods are not created, so rollouts and scale-ups stall. Existing pods keep running.
diagnosis: >-
  A FailedCreate event from the last 30 minutes names the rule that rejected the pod, such as a quota or PodSecurity.
excludedBy: workloads.short-of-pods is 0 and not seen workloads.log.refused-by-rule within 1 minutes
supports:
  - strong: seen workloads.log.refused-by-rule within 30 minutes
contradicts:
  - strong: seen workloads.log.account-came-late and seen workloads.log.pod-created
decidedBy: [workloads.events, controller-manager.log]
steps:
  - text: 'Check the FailedCreate events to see which rule rejects the pods, and in which namespace.'
    command: kubectl get events -A --field-selector reason=FailedCreate
  - text: 'Check namespace quotas, limits and current usage:'
    command: kubectl describe quota,limitrange -A
  - {text: 'Raise the limit in the ResourceQuota or LimitRange, or change the pod template to comply with the admission rule; no restart is needed.'}
sources:
  - https://kubernetes.io/docs/concepts/policy/resource-quotas/
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/

signatures:
  workloads.log.pod-created:
    component: workloads
    health: healthy
    title: Controller created a pod
    in: [workloads.events, controller-manager.log]
    pattern: '\bSuccessfulCreate\b'

  workloads.log.account-came-late:
    component: workloads
    health: healthy
    title: Pod creation was attempted before its ServiceAccount existed
    in: [workloads.events, controller-manager.log]
    pattern: 'error looking up service account'

  workloads.log.refused-by-rule:
    component: workloads
    health: degraded
    title: API server rejected pod creation
    in: [workloads.events, controller-manager.log]
    pattern: '(?:FailedCreate|Error creating: )[^\n]*?(?P<rule>(?:exceeded|failed) quota: [^,\n"\\]+|violates PodSecurity \\*"[^"\\]+|(?:maximum|minimum) [\w-]+ usage per \w+ is \w+|{term.no-policy-allows}|serviceaccounts? \\*"[^"\\]+\\*" not found|admission webhook \\*"[^"\\]+\\*" denied the request)'

terms:
  no-policy-allows: '[Uu]nable to validate against any (?:pod security policy|security context constraint)'

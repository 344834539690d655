# Controllers, Services, disruption budgets and deletions.
problems:
  quota-used-up:
    problem: pods-refused
    order: 10
    pattern: 'exceeded quota: (?P<quota>[\w.-]+)'
    title: 'The quota {namespace}/{quota} is used up, so {object} gets no new pods'
    object: {apiObject: 'ResourceQuota {namespace}/{quota}'}
    steps:
      - text: Compare the quotas of the namespace with their usage.
        command: 'kubectl -n {match.namespace} describe resourcequota'
      - text: 'Raise the quota, or lower the requests in the namespace.'
    sources: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/']

  quota-needs-resources:
    problem: pods-refused
    order: 11
    pattern: 'failed quota: (?P<quota>[\w.-]+)'
    title: 'ResourceQuota {namespace}/{quota} requires requests or limits that {object} lacks'
    object: {apiField: resources, in: '{object}'}
    steps:
      - text: Set the resources that the message names in the pod template.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/policy/resource-quotas/']

  outside-limit-range:
    problem: pods-refused
    order: 12
    pattern: '(?:m..imum \S+ usage|ratio) per (?:Container|Pod)'
    title: 'A LimitRange in {namespace} rejects the resources of {object}'
    object: {apiObject: 'LimitRange in {namespace}'}
    steps:
      - text: 'Compare the LimitRange with the pod template, and change either.'
        command: 'kubectl -n {match.namespace} describe limitrange'
    sources: ['https://kubernetes.io/docs/concepts/policy/limit-range/']

  pod-security-refuses:
    problem: pods-refused
    order: 13
    pattern: 'violates PodSecurity \W*(?P<level>[\w:.]+)'
    title: '{object} violates the Pod Security level {level} of its namespace'
    object: {apiField: securityContext, in: '{object}'}
    steps:
      - text: Set the securityContext that the message asks for in the pod template.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/security/pod-security-admission/']

  absent-account:
    problem: pods-refused
    order: 14
    pattern: 'serviceaccount \W*(?P<account>[\w.-]+)\W* not found'
    title: 'ServiceAccount {namespace}/{account} does not exist, and {object} needs it'
    object: {apiObject: 'ServiceAccount {namespace}/{account}', actual: missing}
    steps:
      - text: 'Create it, or correct serviceAccountName in the pod template.'
    sources: ['https://kubernetes.io/docs/concepts/security/service-accounts/']

  webhook-unanswered:
    problem: pods-refused
    order: 15
    pattern: 'failed calling webhook \W*(?P<name>[\w.-]+)'
    suspected: true
    title: 'The admission webhook {name} does not answer, so no pods are created'
    object: {apiObject: 'webhook {name}'}
    steps:
      - text: 'Restore the webhook backend, or delete the webhook configuration if it is stale.'
        command: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/']

  admission-error:
    problem: pods-refused
    quotes: true
    title: 'The API server rejects the pods of {object}'
    steps:
      - text: "its conditions and events"
        command: 'kubectl -n {match.namespace} describe {match.target}'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  controller-gave-up:
    problem: controller-failed
    quotes: true
    title: '{object} has failed ({detail})'
    steps:
      - text: "its conditions and events"
        command: 'kubectl -n {match.namespace} describe {match.target}'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/']

  controller-silent:
    problem: controller-silent
    quotes: true
    title: 'kube-controller-manager has not looked at {object}'
    steps:
      - text: 'whether kube-controller-manager renews its lease'
        command: 'kubectl -n kube-system get lease kube-controller-manager -o yaml'
    sources: ['https://kubernetes.io/docs/concepts/architecture/controller/']

  paused-rollout:
    problem: rollout-paused
    title: '{object} is paused, so its pod template is not rolled out'
    steps:
      - text: 'Resume the Deployment rollout.'
        command: 'kubectl -n {match.namespace} rollout resume {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment']

  partitioned-rollout:
    problem: rollout-partitioned
    suspected: true
    title: 'The partition {actual} of {object} excludes all its pods from the rollout'
    steps:
      - text: 'Lower spec.updateStrategy.rollingUpdate.partition.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions']

  absent-node:
    problem: node-name-unknown
    title: '{object} assigns its pods to the node {actual}, which does not exist'
    steps:
      - text: 'Remove nodeName from the pod template, or correct it.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename']

  autoscaler-lacks-requests:
    problem: autoscaler-inactive
    order: 10
    pattern: 'missing request for (?P<resource>\w+)'
    title: '{object} cannot scale {related}, whose pods request no {resource}'
    steps:
      - text: 'Set the request in the pod template: utilization is a percentage of it.'
    sources: ['https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/']

  autoscaler-lacks-target:
    problem: autoscaler-inactive
    order: 11
    pattern: 'current scale: .*(?:not found|no matches)'
    title: '{object} scales {related}, which does not exist'
    steps:
      - text: 'Correct scaleTargetRef, or delete the autoscaler.'
    sources: ['https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/']

  autoscaler-lacks-metrics:
    problem: autoscaler-inactive
    order: 12
    pattern: could not find the requested resource
    object: {apiObject: metrics API, actual: missing}
    title: '{object} gets no metrics, because the cluster serves no metrics API'
    steps:
      - text: 'Install metrics-server, or restore it.'
        command: 'kubectl get apiservices'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/']

  autoscaler-error:
    problem: autoscaler-inactive
    quotes: true
    title: '{object} cannot scale {related}'
    steps:
      - text: 'its conditions and events'
        command: 'kubectl -n {match.namespace} describe {match.target}'
    sources: ['https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/']

  deadline-reached:
    problem: job-deadline
    suspected: true
    title: '{object} was terminated at its deadline of {actual} seconds'
    steps:
      - text: 'Raise activeDeadlineSeconds, or find out why the Job is slow.'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/job/']

  wrong-selector:
    problem: selector-mismatch
    title: 'The selector {actual} of {object} matches no pod; {related} has {expected}'
    steps:
      - text: Set the selector to the labels of those pods.
        command: 'kubectl -n {match.namespace} set selector {match.target} {match.expected}'
        risk: The Service sends its traffic to those pods.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} set selector {match.target} {match.actual}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  absent-selector:
    problem: selector-missing
    title: '{object} has no selector and no endpoints; {related} has {expected}'
    steps:
      - text: Set the selector to the labels of those pods.
        command: 'kubectl -n {match.namespace} set selector {match.target} {match.expected}'
        risk: The Service sends its traffic to those pods.
    sources: ['https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors']

  stale-endpoint:
    problem: endpoints-stale
    title: '{object} sends {related} to {actual}, which no pod has'
    steps:
      - text: Correct the address, or delete the slice and give the Service a selector.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The Service sends its traffic to those pods.
    sources: ['https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors']

  wrong-target-port:
    problem: target-port-mismatch
    title: 'The targetPort {actual} of {object} is not a port of {related}'
    steps:
      - text: Set targetPort to the port on which the pods listen.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The Service sends its traffic to those pods.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  wrong-protocol:
    problem: protocol-mismatch
    title: '{object} uses {actual} for port {detail}, but {related} declares {expected}'
    steps:
      - text: Set the protocol to the one on which the pods listen.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The Service sends its traffic to those pods.
    sources: ['https://kubernetes.io/docs/reference/networking/service-protocols/']

  alias-hides-service:
    problem: alias-hides-service
    title: 'hostAliases of {object} sends the name of {related} to {actual}'
    steps:
      - text: 'Remove the entry from hostAliases, unless the pods are meant to bypass the Service.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/network/customize-hosts-file-for-pods/']

  selects-nothing:
    problem: no-backends
    title: 'The selector {actual} of {object} matches no pod'
    steps:
      - text: Compare it with the labels of the pods in its namespace.
        command: 'kubectl -n {match.namespace} get pods --show-labels'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  backend-scaled-to-zero:
    problem: scaled-to-zero
    title: '{object} is scaled to 0, so {related} has no endpoints'
    steps:
      - text: 'Scale it up, unless it was stopped on purpose.'
        command: 'kubectl -n {match.namespace} scale {match.target} --replicas=1'
        risk: Running pods are not affected.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} scale {match.target} --replicas=0'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

  load-balancer-refuses:
    problem: no-load-balancer
    order: 10
    pattern: '.'
    title: 'The load balancer controller gives {object} no address'
    steps:
      - text: 'Correct what the event names, such as an address pool that is missing or full.'
    sources: ['https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/']

  load-balancer-absent:
    problem: no-load-balancer
    title: '{object} has no external address: no load balancer controller serves it'
    why: Kubernetes itself has no load balancer for bare metal.
    steps:
      - text: 'Install or start a controller such as MetalLB or kube-vip, or use the Service''s node port.'
    sources: ['https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/']

  budget-allows-nothing:
    problem: budget-blocks-drain
    title: '{object} allows no eviction, so {machine} cannot be drained'
    steps:
      - text: 'Add a replica to {related}, or relax the budget.'
        command: 'kubectl -n {match.namespace} scale {match.related-target} --replicas={your.count}'
        risk: Running pods are not affected.
    sources: ['https://kubernetes.io/docs/tasks/run-application/configure-pdb/']

  finalizer-remains:
    problem: finalizer-stuck
    title: '{object} stays in Terminating because of the finalizer {actual}'
    steps:
      - text: Restore the controller that owns the finalizer. Remove the finalizer only if that controller is gone for good.
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: Whatever the controller would have cleaned up stays behind.
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

  pod-does-not-stop:
    problem: pod-not-stopped
    quotes: true
    title: '{object} stays in Terminating on {machine}'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination']

  claim-still-used:
    problem: claim-in-use
    title: '{object} stays in Terminating because {related} still uses it'
    steps:
      - text: 'Back up the data, then remove that pod. The claim, and usually its volume, are deleted with it.'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection']

  discovery-blocks-deletion:
    problem: namespace-stuck
    order: 10
    pattern: 'server APIs: (?P<api>[\w./-]+)'
    title: '{object} stays in Terminating because the API {api} is unavailable'
    steps:
      - text: 'Restore the backend of that APIService, or delete the APIService if it is stale.'
        command: kubectl get apiservices
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

  contents-block-deletion:
    problem: namespace-stuck
    order: 11
    pattern: 'finalizers remaining: '
    title: '{object} stays in Terminating because of the finalizer {actual} in it'
    steps:
      - text: Restore the controller that owns the finalizer. Remove the finalizer only if that controller is gone for good.
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

  deletion-error:
    problem: namespace-stuck
    quotes: true
    title: '{object} stays in Terminating'
    steps:
      - text: "its conditions and events"
        command: 'kubectl describe {match.target}'
    sources: ['https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/']

  pods-not-read:
    problem: pods-unknown
    quotes: true
    title: '{object} has too few Ready pods'
    steps:
      - text: its pods and their events
        command: 'kubectl -n {match.namespace} get pods,events -o json'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

cause: workload-scheduler-unknown
component: workloads
title: 'Pod is Pending: no running scheduler matches its schedulerName'
sentence: '{subject} has not been picked up by its scheduler, {workloads.waits-for-scheduler}'
object: {apiField: spec.schedulerName, in: 'Pod {subject}', actual: '{workloads.waits-for-scheduler}'}
why: >-
  schedulerName selects the scheduler for a pod. If no scheduler with that name is running, the pod stays Pending with
  no events or errors.
impact: The pod stays Pending with no node assigned and no events.
diagnosis: A pod has a schedulerName other than default-scheduler, and no scheduler has processed it.
proof: workloads.waits-for-scheduler exists and not workloads.waits-for-scheduler is default-scheduler
supports:
  - strong: workloads.waits-for-scheduler exists and not workloads.waits-for-scheduler is default-scheduler
decidedBy: [workloads.pods]
steps:
  - text: List each pod's schedulerName.
    command: kubectl get pods -A -o custom-columns=NS:.metadata.namespace,POD:.metadata.name,SCHEDULER:.spec.schedulerName,NODE:.spec.nodeName
  - {text: 'Start the scheduler named in schedulerName, or remove that field from the pod template to use default-scheduler.'}
sources: ['https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/']

facts:
  workloads.waits-for-scheduler:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<subject>\S+/\S+) scheduler=(?P<value>\S+) told=$

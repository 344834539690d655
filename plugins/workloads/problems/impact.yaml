# What a cause does to its subjects. `line` is matched against their kind, or "Terminating".
problems:
  impact-on-deletion:
    problem: impact
    pattern: Terminating
    title: '{workload} cannot be deleted'

  impact-on-pods:
    problem: impact
    pattern: '^Pod$'
    title: '{workload}: {count} not Ready ({status})'

  impact-of-restarts:
    problem: impact
    pattern: '^Restarting$'
    title: '{workload} keeps restarting'

  impact-on-client:
    problem: impact
    pattern: '^Client$'
    title: '{workload} does not reach a Service by its name'

  impact-on-service:
    problem: impact
    pattern: '^Service$'
    title: 'Clients cannot reach {workload}'

  impact-on-claim:
    problem: impact
    pattern: '^PersistentVolumeClaim$'
    title: '{workload} has no volume'

  impact-on-autoscaler:
    problem: impact
    pattern: '^HorizontalPodAutoscaler$'
    title: '{workload} does not scale its target'

  impact-on-drain:
    problem: impact
    pattern: '^PodDisruptionBudget$'
    title: kubectl drain does not finish

  impact-on-controller:
    problem: impact
    order: 90
    title: '{workload} lacks pods'

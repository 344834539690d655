# What a cause does to its subjects. `line` is matched against their kind, or "Terminating".
errors:
  impact-on-deletion:
    problem: impact
    line: Terminating
    title: '{workload} cannot be deleted'

  impact-on-pods:
    problem: impact
    line: '^Pod$'
    title: '{workload}: {count} not Ready ({status})'

  impact-on-service:
    problem: impact
    line: '^Service$'
    title: 'Clients cannot reach {workload}'

  impact-on-claim:
    problem: impact
    line: '^PersistentVolumeClaim$'
    title: '{workload} has no volume'

  impact-on-autoscaler:
    problem: impact
    line: '^HorizontalPodAutoscaler$'
    title: '{workload} does not scale its target'

  impact-on-drain:
    problem: impact
    line: '^PodDisruptionBudget$'
    title: kubectl drain does not finish

  impact-on-controller:
    problem: impact
    order: 90
    title: '{workload} lacks pods'

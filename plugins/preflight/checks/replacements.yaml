probes:
  preflight.replacements:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'Replacements for drained pods'
    ask: kubectl get jobs,statefulsets -A
    suggest: false
    run: !file replacements.sh
    rights: root
    seconds: 30

facts:
  preflight.replacements-read: {type: text, from: [preflight.replacements], pattern: '^(?P<value>done)$'}
  preflight.pod-denied: {type: text, from: [preflight.replacements], pattern: '^pod-denied (?P<value>.+)'}
  preflight.irreplaceable: {type: text, from: [preflight.replacements], pattern: '^irreplaceable (?P<value>.+)'}
  preflight.left-behind: {type: text, from: [preflight.replacements], pattern: '^left-behind (?P<value>.+)'}
  preflight.last-attempt: {type: text, from: [preflight.replacements], pattern: '^last-attempt (?P<value>.+)'}
  preflight.pending-revision: {type: text, from: [preflight.replacements], pattern: '^pending-revision (?P<value>.+)'}
  preflight.git-volume: {type: text, from: [preflight.replacements], pattern: '^git-volume (?P<value>.+)'}

checks:
  upgrade.replacements:
    component: apiserver
    before: [upgrade]
    title: 'Replacements for drained pods'
    outcomes:
      - if: 'preflight.pod-denied exists'
        failed: 'Admission rejects the replacement of a running pod: {preflight.pod-denied}'
      - if: 'preflight.irreplaceable exists'
        failed: 'The replacement of a running pod cannot be created or scheduled: {preflight.irreplaceable}'
      - if: 'preflight.left-behind exists'
        failed: 'The replacement of a pod lacks a manual edit, its IP address or the data on its node: {preflight.left-behind}'
      - if: 'preflight.last-attempt exists'
        failed: 'The drain fails a running Job that has no retries left: {preflight.last-attempt}'
      - if: 'preflight.pending-revision exists'
        failed: 'The drain rolls out a StatefulSet revision that has never run: {preflight.pending-revision}'
      - if: 'preflight.git-volume exists and preflight.target newer than 1.32'
        failed: 'gitRepo volumes are disabled by default from Kubernetes 1.33: {preflight.git-volume}'
      - if: 'preflight.replacements-read exists'
        healthy: 'The tested pods can be created again'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Let the Job finish. For other workloads, correct the policy or the pod template, and replace one pod as a test.'
    sources:
      - https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run
      - https://kubernetes.io/docs/concepts/storage/volumes/#gitrepo

# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-workload:
    causes: [changed.deployments, changed.daemon-sets, changed.stateful-sets]
    title: Revert the change to {object.in}
    effect: A change to a pod template replaces the pods, one after another.
    risk: moderate
    actions:
      - &restore {text: 'Restore the earlier value of the field.', api: '{object.namespace}/{object.kind}/{object.owner}', revert: true}
    verify:
      command: '{use:kubectl} -n {object.namespace} rollout status {object.kind} {object.owner} --timeout=3s'
      says: the rollout has finished
      stable: 10

  revert-service:
    causes: [changed.services]
    title: Revert the change to {object.in}
    effect: Connections through the Service may be reset.
    risk: moderate
    actions: [*restore]
    verify:
      command: |
        {use:kubectl} -n {object.namespace} get endpointslices -l kubernetes.io/service-name={object.owner} -o 'jsonpath={$..ready}' | grep -q true
      says: the Service has ready endpoints
      stable: 10
      within: 60

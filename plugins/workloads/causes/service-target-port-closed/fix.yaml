fixes:
  use-listening-port:
    causes: [service-target-port-closed]
    if: workloads.listening-ports matches "^[0-9]+$"
    title: Set the targetPort of {object.in} to {object.expected}
    effect: The Service sends its traffic to those pods.
    risk: low
    actions:
      - text: Set targetPort to {object.expected}.
        check: |
          [ "$({use:kubectl} -n {object.namespace} get service {object.owner} -o 'jsonpath={$.spec.ports[*].targetPort}')" = {object.actual} ]
        api: '{object.namespace}/service/{object.owner}'
        changes: [{set: [spec, ports, '0', targetPort], toLiteral: '{object.expected}'}]
    verify:
      command: |
        {use:kubectl} -n {object.namespace} get endpointslices -l kubernetes.io/service-name={object.owner} -o 'jsonpath={$..port}' | grep -qw {object.expected}
      says: the endpoints of the Service have that port
      stable: 5
      within: 30

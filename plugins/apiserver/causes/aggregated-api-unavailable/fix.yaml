fixes:
  delete-orphaned-apiservice:
    causes: [aggregated-api-unavailable]
    # A backend whose pods exist but are not ready is broken, not retired.
    if:
      all:
        - apiserver.apiservice-empty-backend exists
        - not apiserver.apiservice-empty-backend same as workloads.service-without-endpoints[*]
    title: Delete the APIService {list.subject}, which has no backend
    effect: API discovery works again. Namespaces in Terminating are then deleted, and a rollback does not bring them back.
    risk: moderate
    ask:
      id: backend
      question: 'Nothing runs behind {list.apiserver.apiservice-empty-backend}. Answer retired if that add-on is gone for good; otherwise, restore it.'
      candidates: [retired]
    actions:
      - {use: delete-api-object, with: {object: 'apiservice {list.subject}'}}
    verify:
      says: the APIService does not return, and API discovery responds
      command: |
        left=$({use:kubectl} get apiservice {list.subject} --ignore-not-found -o name) && [ -z "$left" ] &&
        {use:kubectl} get --raw /apis >/dev/null
      stable: 5
      within: 30

facts:
  apiserver.apiservice-empty-backend:
    type: text
    from: [apiserver.objects]
    pattern: ^(?P<subject>v\d\w*\.[a-z]\S+)\s+(?P<value>\S+)\s+False \((?:ServiceNotFound|EndpointsNotFound|MissingEndpoints)\)

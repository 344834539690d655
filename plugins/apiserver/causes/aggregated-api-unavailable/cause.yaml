cause: aggregated-api-unavailable
component: apiserver
scope: cluster
title: Aggregated API is unavailable
sentence: The backend of APIService {subject} is unavailable
object:
  - if: apiserver.apiservice-missing-backend exists
    apiObject: 'APIService {subject}'
    actual: unreachable
    sentence: The Service {apiserver.apiservice-missing-backend} behind APIService {subject} does not exist
  - {if: apiserver.apiservice-available is False, apiObject: 'APIService {subject}', actual: unreachable}
  - {apiObject: APIService, actual: unreachable}
messages:
  - 'couldn''t get resource list for metrics.k8s.io/v1beta1: the server is currently unable to handle the request'
  - 'unable to retrieve the complete list of server APIs'
  - 'Metrics API not available'
  - 'failing or missing response from'
why: >-
  Requests for this API group are proxied to an in-cluster Service, such as metrics-server. While it is down, kubectl
  reports errors for the group, namespaces are stuck in Terminating, and autoscalers get no metrics. The core API still
  works.
impact: >-
  Requests to the API group fail and deleted namespaces are stuck in Terminating. If it is the metrics API, autoscalers
  get no metrics.
diagnosis: An APIService reports Available=False while the API server's /readyz returns 200.
proof: apiserver.apiservice-available is False and given apiserver.readyz is 200
supports:
  - {if: apiserver.apiservice-available is False, weight: 2.5}
  - {if: seen apiserver.log.aggregated-down, weight: 1.15}
  - {if: seen apiserver.log.aggregated-down within 1 minutes, weight: 1.15}
  - {if: seen apiserver.log.aggregated-client, weight: 0.9}
  - {if: seen apiserver.log.aggregated-client within 1 minutes, weight: 0.9}
  - if: seen apiserver.log.aggregated-client and apiserver.livez in [200, 401, 403]
    weight: 0.5
contradicts:
  - {if: every apiserver.apiservice-available is True, weight: 3}
  - {if: seen kubelet.log.network-not-ready, weight: 1}
  - {if: seen apiserver.log.refused 2 times within 5 minutes, weight: 1.5}
prior: 0.2
explains: [apiserver.aggregation, derived.workloads.not-deleted]
decidedBy: [apiserver.objects, apiserver.log]
steps:
  - text: Find the unavailable APIService and check its status.
    command: kubectl get apiservices | grep False
  - text: 'Fix the Service behind the APIService: check that its pods are running and reachable from this node.'
    command: kubectl get pods,endpoints -A -o wide
    risk: The affected service starts or restarts.
  - text: 'Back up and delete the APIService, but only if its backend no longer exists.'
    command: kubectl get apiservices -o yaml > /root/apiservices.yaml
    risk: 'No risk: only creates a backup'
sources:
  - https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/
  - https://github.com/kubernetes/kube-aggregator/blob/master/pkg/controllers/status/remote/remote_available_controller.go

checks:
  apiserver.aggregated:
    component: apiserver
    title: Aggregated APIs
    outcomes:
      - {if: apiserver.apiservice-available is False, degraded: '{subject} is unavailable'}
      - {if: apiserver.apiservice-available is True, healthy: 'All APIServices are available'}
    otherwise: {unknown: 'The list of APIServices was not retrieved'}

facts:
  apiserver.apiservice-missing-backend:
    type: text
    from: [apiserver.objects]
    pattern: ^(?P<subject>v\d\w*\.[a-z]\S+)\s+(?P<value>\S+)\s+False \(ServiceNotFound\)
  apiserver.apiservice-available:
    type: text
    from: [apiserver.objects]
    pattern: ^(?P<subject>v\d\w*\.[a-z]\S+)\s+\S+\s+(?P<value>True|False)\b

signatures:
  apiserver.log.aggregated-client:
    component: apiserver
    health: degraded
    title: Clients cannot discover the resources of an aggregated API
    pattern:
      - '[Uu]nable to retrieve the complete list of server APIs: '
      - 'couldn.t get resource list for (?P<group>[\w.]+/\w+): '
      - 'stale GroupVersion discovery: '
      - 'Metrics API not available'
      - '[Uu]nable to handle the request \(get \S*metrics\.k8s\.io'
      - '[Ff]ailed to discover some groups'
      - 'Discovery failed for some groups'
      - 'loading OpenAPI spec for \\*"v\S+\.\S+ failed with'

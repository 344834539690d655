cause: apiserver-request-limit
component: apiserver
title: API server in-flight request limit is too low (429 Too Many Requests)
sentence: >-
  kube-apiserver on {node} limits concurrent requests to {apiserver.requests-limit} and rejects the rest with 429
object: {flag: '--max-*requests-inflight', in: kube-apiserver, actual: '{apiserver.requests-limit}'}
messages:
  - 'the server has received too many requests and has asked us to try again later'
  - 'Too many requests, please try again later'
why: >-
  --max-requests-inflight and --max-mutating-requests-inflight limit concurrent requests (400 and 200 by default).
  Excess requests are rejected, so kubelets, controllers, and kubectl fail intermittently.
impact: Requests from kubelets, controllers, and kubectl intermittently fail with 429 Too Many Requests.
diagnosis: The kube-apiserver in-flight request limit is very low (between 1 and 20).
proof: apiserver.requests-limit at most 20 and apiserver.requests-limit at least 1
supports:
  - strong: seen apiserver.log.too-many-requests 2 times within 10 minutes
decidedBy: [apiserver.manifest]
steps:
  - text: Check the in-flight request limit flags in kube-apiserver.yaml.
    command: grep inflight {path.manifests}/kube-apiserver.yaml
  - {text: 'Remove --max-requests-inflight and --max-mutating-requests-inflight from the manifest; the kubelet restarts the API server.'}
sources: ['https://kubernetes.io/docs/concepts/cluster-administration/flow-control/']

facts:
  apiserver.requests-limit:
    type: int
    from: [apiserver.manifest]
    pattern: '^\s*- --max-(?:mutating-)?requests-inflight=(?P<value>\d+)\s*$'
    section: '*/kube-apiserver.yaml'

signatures:
  apiserver.log.too-many-requests:
    component: apiserver
    health: degraded
    title: API server is throttling requests (429)
    in: [kubelet.journal*, scheduler.log, controller-manager.log, kube-proxy.log, coredns.log]
    pattern: the server has received too many requests|429 Too Many Requests|Too many requests, please try again later

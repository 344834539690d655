cause: service-target-port-closed
component: workloads
scope: cluster
title: A Service forwards to a port on which its pod does not listen
sentence: 'Service {subject} has targetPort {workloads.closed-port}, but its pod listens only on {workloads.listening-ports}'
object: {apiField: spec.ports.targetPort, in: 'Service {subject}', actual: '{workloads.closed-port}', expected: '{workloads.listening-ports}'}
why: >-
  The pod is a ready endpoint, but it refuses connections on all of its Service ports. A socket bound to localhost is not reachable from other pods.
impact: Connections to the affected Services fail.
diagnosis: A ready pod refuses connections on its target ports and listens on another port or address.
proof: workloads.closed-port exists and workloads.listening-ports exists
prior: 0.3
explains: [workloads.target-ports]
decidedBy: [connectivity.endpoints]
repair:
  if: workloads.listening-ports matches "^[0-9]+$"
  apiField: spec.ports*.targetPort
  in: 'Service {object.namespace}/{object.owner}'
  old: '{object.actual}'
  to: '{object.expected}'
steps:
  - text: Set targetPort to the port of the application, or make the application listen on that port on all addresses.
    command: kubectl -n {your.namespace} describe service {your.name}
sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']

facts:
  workloads.closed-port: {type: text, from: [connectivity.endpoints], pattern: '^closed (?P<subject>\S+) (?P<value>\S+)'}
  workloads.listening-ports: {type: text, from: [connectivity.endpoints], pattern: '^closed (?P<subject>\S+) \S+ (?P<value>.+)'}
  workloads.open-port: {type: text, from: [connectivity.endpoints], pattern: '^open (?P<value>yes)'}

checks:
  workloads.target-ports:
    component: workloads
    title: Target ports of Services
    state: true
    outcomes:
      - {if: workloads.closed-port exists, failed: 'A pod of Service {subject} does not listen on its target port'}
      - {if: workloads.open-port exists, healthy: Pods listen on their target ports}
    otherwise: {unknown: No Service endpoint was found on this node}

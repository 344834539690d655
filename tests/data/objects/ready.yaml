# Faults that leave every pod Ready, and what resembles them.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
# expected: killed-by-probe
# A liveness probe has killed it twice, and it is Ready again.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 2, state: {running: {startedAt: "2027-01-01T08:59:30Z"}}, lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2027-01-01T08:58:50Z"}}}]
---
kind: Event
metadata: {name: web.killing, namespace: shop, creationTimestamp: "2027-01-01T08:59:25Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Killing
message: "Container app failed liveness probe, will be restarted"
count: 2
lastTimestamp: "2027-01-01T08:59:25Z"
# expected: killed-by-probe
# A probe kills it every 25 minutes, and it exits cleanly.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 2, state: {running: {startedAt: "2027-01-01T08:40:00Z"}}, lastState: {terminated: {exitCode: 0, reason: Error, startedAt: "2027-01-01T08:15:00Z"}}}]
---
kind: Event
metadata: {name: web.killing, namespace: shop, creationTimestamp: "2027-01-01T08:39:58Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Killing
message: "Container app failed liveness probe, will be restarted"
count: 2
lastTimestamp: "2027-01-01T08:39:58Z"
# expected: killed-by-probe
# The event of the kill was dropped.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 4, state: {running: {startedAt: "2027-01-01T08:58:00Z"}}, lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2027-01-01T08:56:00Z"}}}]
---
kind: Event
metadata: {name: web.unhealthy, namespace: shop, creationTimestamp: "2027-01-01T08:57:30Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Unhealthy
message: "Liveness probe failed: timeout"
count: 12
lastTimestamp: "2027-01-01T08:57:30Z"
# expected: application-exits
# The input has no events.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 9, state: {running: {startedAt: "2027-01-01T08:58:00Z"}}, lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2027-01-01T08:55:00Z"}}}]
# expected:
# It has outlasted its last run by far.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 5, state: {running: {startedAt: "2027-01-01T08:41:00Z"}}, lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2027-01-01T08:40:00Z"}}}]
---
kind: Event
metadata: {name: web.killing, namespace: shop, creationTimestamp: "2027-01-01T08:40:58Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Killing
message: "Container app failed liveness probe, will be restarted"
count: 5
lastTimestamp: "2027-01-01T08:40:58Z"
# expected:
# One kill after a long run is no pattern.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app, livenessProbe: {exec: {}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 3, state: {running: {startedAt: "2027-01-01T08:59:30Z"}}, lastState: {terminated: {exitCode: 137, reason: Error, startedAt: "2027-01-01T07:00:00Z"}}}]
---
kind: Event
metadata: {name: web.killing, namespace: shop, creationTimestamp: "2027-01-01T08:59:25Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Killing
message: "Container app failed liveness probe, will be restarted"
count: 1
lastTimestamp: "2027-01-01T08:59:25Z"
# expected: backend-scaled-to-zero
# The StatefulSet behind a Service is scaled to zero.
---
kind: StatefulSet
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {replicas: 0, template: {metadata: {labels: {app: api}}}}
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}, clusterIP: None}
# expected:
# One of two Deployments behind a Service is stopped.
---
kind: Deployment
metadata: {name: blue, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {replicas: 0, template: {metadata: {labels: {app: api}}}}
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: api}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}}
# expected:
# An autoscaler starts the pods on demand.
---
kind: Deployment
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {replicas: 0, template: {metadata: {labels: {app: api}}}}
---
kind: HorizontalPodAutoscaler
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", ownerReferences: [{kind: ScaledObject, name: api, controller: true}]}
spec: {scaleTargetRef: {kind: Deployment, name: api}}
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}}
# expected: selects-nothing
# The workload behind a Service was deleted.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {tier: front}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}}
# expected:
# A Service is seconds old.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {tier: front}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T08:59:50Z"}
spec: {selector: {app: api}}
# expected:
# An operator keeps a Service for replicas that do not exist.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {tier: front}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", ownerReferences: [{kind: Cluster, name: db, controller: true}]}
spec: {selector: {app: api}}
# expected: wrong-protocol
# A Service has another protocol than its pods.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: api}}
spec: {nodeName: w1, containers: [{name: app, ports: [{containerPort: 53, protocol: TCP}]}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}, ports: [{port: 53, protocol: UDP}]}
# expected:
# A Service has both protocols, and its pods declare one.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: api}}
spec: {nodeName: w1, containers: [{name: app, ports: [{containerPort: 53, protocol: TCP}]}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}, ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}
# expected: alias-hides-service
# An alias has the former address of a Service.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: api}}
spec: {nodeName: w1, hostAliases: [{ip: 10.96.0.7, hostnames: [api.shop.svc.cluster.local]}], containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}, clusterIP: 10.96.0.8}
# expected:
# An alias is about a host outside the cluster.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: api}}
spec: {nodeName: w1, hostAliases: [{ip: 192.0.2.7, hostnames: [api.shop.example.com]}], containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Service
metadata: {name: api, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z"}
spec: {selector: {app: api}, clusterIP: 10.96.0.8}
# expected: killed-by-probe
# A liveness probe keeps killing a sidecar, while the application has never restarted.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T07:00:00Z", labels: {app: web}}
spec: {nodeName: w1, initContainers: [{name: proxy, restartPolicy: Always, livenessProbe: {exec: {}}}], containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T07:00:00Z"}]
  initContainerStatuses: [{name: proxy, ready: true, restartCount: 9, state: {running: {startedAt: "2027-01-01T08:59:30Z"}}, lastState: {terminated: {exitCode: 143, reason: Error, startedAt: "2027-01-01T08:58:50Z"}}}]
  containerStatuses: [{name: app, ready: true, restartCount: 0}]
---
kind: Event
metadata: {name: web.killing, namespace: shop, creationTimestamp: "2027-01-01T08:59:25Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
reason: Killing
message: "Container proxy failed liveness probe, will be restarted"

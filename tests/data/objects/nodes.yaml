---
kind: Node
metadata: {name: cp1, labels: {role: master}, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
# expected: only-control-plane
# There is no worker.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) had untolerated taint(s)."}]
# expected: cordoned-node
# The only worker is cordoned.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {unschedulable: true}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable."}]
# expected: tainted-node
# The only worker is tainted.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {taints: [{key: pool, value: gpu, effect: NoSchedule}]}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) had untolerated taint(s)."}]
# expected: nodes-out-of-room
# A full node was meant for the pod, and a reserved one was not.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Node
metadata: {name: w2, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {taints: [{key: pool, effect: NoSchedule}]}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: db, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, resources: {requests: {cpu: 1500m}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app, resources: {requests: {cpu: 1500m}}}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s)."}]
# expected: fits-no-node
# The scheduler does not give the reason that the objects suggest.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: db, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, resources: {requests: {cpu: 1500m}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app, resources: {requests: {cpu: 1500m}}}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) were rejected by a plugin."}]
# expected: pod-limit
# The worker takes one pod.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "1"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: db, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 Too many pods."}]
# expected: unready-node
# The pods of a silent node are not examined: their status is old.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "Unknown", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: CrashLoopBackOff}}}]
# expected: budget-allows-nothing
# The only replica is on a cordoned node.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {unschedulable: true}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, desiredHealthy: 1, expectedPods: 1}
# expected:
# The same budget, and no drain.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", labels: {app: web}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: PodDisruptionBudget
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}
status: {disruptionsAllowed: 0, desiredHealthy: 1, expectedPods: 1}
# expected: attached-to-lost-node unready-node
# A ReadWriteOnce volume stays on a dead node.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Node
metadata: {name: w2, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "Unknown", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, volumes: [{persistentVolumeClaim: {claimName: data}}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]
---
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {volumeName: disk}
status: {phase: Bound}
---
kind: PersistentVolume
metadata: {name: disk, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {accessModes: [ReadWriteOnce]}
---
kind: VolumeAttachment
metadata: {name: csi-1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w2, source: {persistentVolumeName: disk}}
status: {attached: true}
---
kind: Event
metadata: {name: web.failedattachvolume, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Warning
reason: FailedAttachVolume
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'Multi-Attach error for volume "disk" Volume is already exclusively attached to one node'
# expected: pressured-node
# A network add-on removes this taint when it is ready.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {taints: [{key: node.cilium.io/agent-not-ready, effect: NoExecute}]}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) had untolerated taint(s)."}]
# expected: host-path-absent unready-node
# An attachment on a dead node does not explain another error.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Node
metadata: {name: w2, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "Unknown", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, volumes: [{persistentVolumeClaim: {claimName: data}}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]
---
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {volumeName: disk}
status: {phase: Bound}
---
kind: PersistentVolume
metadata: {name: disk, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {accessModes: [ReadWriteOnce]}
---
kind: VolumeAttachment
metadata: {name: csi-1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w2, source: {persistentVolumeName: disk}}
status: {attached: true}
---
kind: Event
metadata: {name: web.failedmount, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Warning
reason: FailedMount
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'MountVolume.SetUp failed for volume "a" : hostPath type check failed: /srv is not a directory'
# expected: selects-control-plane
# The pod selects the control plane.
---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeSelector: {role: master}, containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: PodScheduled, status: "False", message: "0/2 nodes are available: 1 node(s) had untolerated taint(s), 1 node(s) didn't match Pod's node affinity/selector."}]

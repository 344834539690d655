---
kind: Node
metadata: {name: w1, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {}
status:
  allocatable: {cpu: "2", pods: "110"}
  conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2027-01-01T09:00:00Z"}]
# expected: registry-untrusted
# A private CA.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ErrImagePull, message: 'failed to do request: Head "https://images.lab.test/v2/app/manifests/1": tls: failed to verify certificate: x509: certificate signed by unknown authority'}}}]
# expected: registry-unreachable
# A closed port.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ErrImagePull, message: 'failed to do request: Head "https://images.lab.test/v2/app/manifests/1": dial tcp 192.0.2.7:443: connect: connection refused'}}}]
# expected: registry-login-refused
# No credentials.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ErrImagePull, message: 'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials'}}}]
# expected: registry-rate-limit
# Too many pulls.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ErrImagePull, message: '429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit'}}}]
# expected: image-absent
# Only the event says why.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", uid: new}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "images.lab.test/app:1"'}}}]
---
kind: Event
metadata: {name: web.failed, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web, uid: new}
type: Warning
reason: Failed
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'Failed to pull image "images.lab.test/app:1": images.lab.test/app:1: not found'
# expected: pull-error
# The event is that of an earlier pod with the same name.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", uid: new}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image "images.lab.test/app:1"'}}}]
---
kind: Event
metadata: {name: web.failed, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web, uid: old}
type: Warning
reason: Failed
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'Failed to pull image "images.lab.test/app:1": images.lab.test/app:1: not found'
# expected:
# The pod has recovered since the event.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1"}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, ready: true}]
---
kind: Event
metadata: {name: web.failed, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Warning
reason: Failed
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'Failed to pull image "images.lab.test/app:1": images.lab.test/app:1: not found'
# expected:
# It crashed an hour ago.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 9, lastState: {terminated: {exitCode: 1, startedAt: "2027-01-01T08:00:00Z"}}}]
# expected: application-exits
# It is Ready between two crashes.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, ready: true, restartCount: 9, lastState: {terminated: {exitCode: 1, startedAt: "2027-01-01T08:57:00Z"}}}]
# expected: node-out-of-memory
# It has no limit to raise.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {terminated: {reason: OOMKilled, exitCode: 137}}}]
# expected:
# A Job succeeded at its second attempt.
---
kind: Pod
metadata: {name: backup-a, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", ownerReferences: [{kind: Job, name: backup, controller: true}]}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Failed
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {terminated: {exitCode: 1}}}]
---
kind: Job
metadata: {name: backup, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
status: {succeeded: 1, conditions: [{type: Complete, status: "True"}]}
# expected: mount-helper-missing
# An error that other packs know.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]
---
kind: Event
metadata: {name: web.failedmount, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Warning
reason: FailedMount
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'MountVolume.SetUp failed for volume "data" : mount failed: bad option; you might need a /sbin/mount.<type> helper program.'
# expected: finalizer-remains
# Its controller is gone.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", deletionTimestamp: "2027-01-01T08:00:00Z", finalizers: [lab.test/cleanup]}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
# expected: claim-still-used
# The finalizer protects data.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, volumes: [{persistentVolumeClaim: {claimName: data}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: PersistentVolumeClaim
metadata: {name: data, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", deletionTimestamp: "2027-01-01T08:00:00Z", finalizers: [kubernetes.io/pvc-protection]}
status: {phase: Bound}
# expected: application-exits
# Its message looks like a password.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {terminated: {exitCode: 1, message: "bad\npassword: x\nmore"}}}]
# expected: selects-nothing
# A database has no primary, which is no mistake in the selector.
---
kind: Pod
metadata: {name: redis-0, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", ownerReferences: [{kind: StatefulSet, name: redis, controller: true}], labels: {role: replica}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Service
metadata: {name: redis, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {selector: {role: master}}
# expected: selects-nothing
# A sibling is no typo.
---
kind: Pod
metadata: {name: pg-b-0, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", ownerReferences: [{kind: StatefulSet, name: pg-b, controller: true}], labels: {app: pg-b}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Service
metadata: {name: pg-a, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {selector: {app: pg-a}}
# expected: controller-gave-up
# A Job has deleted its failed pods.
---
kind: Job
metadata: {name: backup, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
status: {conditions: [{type: Failed, status: "True", reason: BackoffLimitExceeded}]}
# expected: pod-does-not-stop
# It has no finalizer.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", deletionTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
# expected:
# A replica was evicted, and another serves.
---
kind: Pod
metadata: {name: db-0, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", ownerReferences: [{kind: StatefulSet, name: db, controller: true}], labels: {}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
---
kind: Pod
metadata: {name: db-1, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z", ownerReferences: [{kind: StatefulSet, name: db, controller: true}], labels: {}}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Failed
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
# expected: stays-unready
# The Secret came late, and the pull is slow.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, volumes: [{secret: {secretName: tls}}]}
status:
  phase: Pending
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, state: {waiting: {reason: ContainerCreating}}}]
---
kind: Event
metadata: {name: web.failedmount, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Warning
reason: FailedMount
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'MountVolume.SetUp failed for volume "a" : secret "tls" not found'
---
kind: Event
metadata: {name: web.pulling, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
involvedObject: {kind: Pod, namespace: shop, name: web}
type: Normal
reason: Pulling
lastTimestamp: "2027-01-01T09:00:00Z"
message: 'Pulling image'
# expected:
# A child of an init container was killed long ago.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "True", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, restartCount: 1}]
  initContainerStatuses: [{name: setup, state: {terminated: {reason: OOMKilled, exitCode: 0}}}]
# expected: memory-limit-exceeded
# The runtime reports an OOM kill as an error.
---
kind: Pod
metadata: {name: web, namespace: shop, creationTimestamp: "2027-01-01T08:00:00Z"}
spec: {nodeName: w1, containers: [{name: app, image: "images.lab.test/app:1", resources: {limits: {memory: 16Mi}}}]}
status:
  phase: Running
  conditions: [{type: Ready, status: "False", lastTransitionTime: "2027-01-01T08:00:00Z"}]
  containerStatuses: [{name: app, restartCount: 5, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: Error}}}]

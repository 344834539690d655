- kind: Pod
  metadata: {name: cart-0, namespace: shop, labels: {app: cart}, ownerReferences: [{kind: ReplicaSet, name: cart, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: PodDisruptionBudget, metadata: {name: cart, namespace: shop}, spec: {selector: {matchLabels: {app: cart}}}, status: {disruptionsAllowed: 0}}
- kind: Pod
  metadata: {name: debug, namespace: shop, labels: {app: debug}}
  spec: {nodeName: cp1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: agent-0, namespace: shop, labels: {app: agent}, ownerReferences: [{kind: ReplicaSet, name: agent, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: Service, metadata: {name: agent, namespace: shop}, spec: {selector: {app: agent}, internalTrafficPolicy: Local}}
- kind: Pod
  metadata: {name: sync-0, namespace: shop, labels: {app: sync}, ownerReferences: [{kind: ReplicaSet, name: sync, controller: true}], finalizers: [backup.test/snapshot]}
  spec: {nodeName: cp1}
  status: {phase: Running}

- {kind: Node, metadata: {name: cp1}, status: {allocatable: {pods: "110", memory: 1Gi}}}
- {kind: Node, metadata: {name: w1}, status: {allocatable: {pods: "110", memory: 1Gi}}}
# expected:
# A pod that can move.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (taint pool)
# Taints that were added later.
- {kind: Node, metadata: {name: cp1}, status: {allocatable: {pods: "110", memory: 1Gi}}, spec: {taints: [{key: pool, effect: NoSchedule}]}}
- {kind: Node, metadata: {name: w1}, status: {allocatable: {pods: "110", memory: 1Gi}}, spec: {taints: [{key: pool, effect: NoSchedule}]}}
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
# expected:
# A toleration.
- {kind: Node, metadata: {name: cp1}, status: {allocatable: {pods: "110", memory: 1Gi}}, spec: {taints: [{key: pool, effect: NoSchedule}]}}
- {kind: Node, metadata: {name: w1}, status: {allocatable: {pods: "110", memory: 1Gi}}, spec: {taints: [{key: pool, effect: NoSchedule}]}}
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, tolerations: [{key: pool, operator: Exists}]}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (nodeSelector zone)
# A topology that no node has.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]}
  status: {phase: Running}
# expected: budget cp1 shop/web
# Two replicas that stay Pending, and a budget for one.
- {kind: Node, metadata: {name: w1}, status: {allocatable: {pods: "110", memory: 1Gi}}, spec: {taints: [{key: pool, effect: NoSchedule}]}}
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 1}}
# expected:
# The same if they can move.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 1}}
# expected: budget cp1 shop/web, shop/all
# Two budgets for one pod.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 1}}
- {kind: PodDisruptionBudget, metadata: {name: all, namespace: shop}, spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 1}}
# expected: no-capacity cp1 shop/web-0 (podAntiAffinity); no-capacity w1 shop/web-1 (podAntiAffinity)
# Anti-affinity applies in both directions.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [labelSelector: {matchLabels: {app: web}}]}}}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: w1}
  status: {phase: Running}
# expected: no-capacity cp1 shop/web-1 (memory)
# The first pod takes the room.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, containers: [{resources: {requests: {memory: 600Mi}}}]}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, containers: [{resources: {requests: {memory: 600Mi}}}]}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (no node has enough memory)
# The nodes have shrunk.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, containers: [{resources: {requests: {memory: 2Gi}}}]}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (resourcequota/team pods 3 > 2)
# One pod stands for its namespace.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: ResourceQuota, metadata: {name: team, namespace: shop}, status: {hard: {pods: "2"}, used: {pods: "3"}}}
# expected: irreplaceable cp1 shop/web-0 (persistentvolumeclaim/data Terminating)
# A deleted claim.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [persistentVolumeClaim: {claimName: data}]}
  status: {phase: Running}
- {kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop, deletionTimestamp: "2024-03-16T11:00:00Z"}, spec: {volumeName: pv}}
# expected: left-behind cp1 shop/web-0 (hostPath persistentvolumeclaim/data)
# A hostPath volume without affinity.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [persistentVolumeClaim: {claimName: data}]}
  status: {phase: Running}
- {kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}, spec: {volumeName: pv}}
- {kind: PersistentVolume, metadata: {name: pv}, spec: {hostPath: {path: /data}, accessModes: [ReadWriteOnce]}}
# expected:
# The same with affinity.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [persistentVolumeClaim: {claimName: data}]}
  status: {phase: Running}
- {kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}, spec: {volumeName: pv}}
- kind: PersistentVolume
  metadata: {name: pv}
  spec: {hostPath: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [matchFields: [{key: metadata.name, operator: In, values: [cp1]}]]}}}
# expected: irreplaceable cp1 shop/web-0 (ephemeral volume, storageclass/fast not found)
# A deleted class.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast}}}]}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (webhook policy.test)
# A webhook that must admit its own pod.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: Namespace, metadata: {name: shop, labels: {policy: "on"}}}
- kind: MutatingWebhookConfiguration
  metadata: {name: policy}
  webhooks:
    - name: policy.test
      failurePolicy: Fail
      namespaceSelector: {matchLabels: {policy: "on"}}
      clientConfig: {service: {namespace: shop, name: web}}
      rules: [{resources: [pods], operations: [CREATE]}]
- {kind: Endpoints, metadata: {name: web, namespace: shop}, subsets: [addresses: [targetRef: {name: web-0}]]}
# expected:
# The same if its namespace is exempt.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
- {kind: Namespace, metadata: {name: shop, labels: {policy: "on"}}}
- kind: MutatingWebhookConfiguration
  metadata: {name: policy}
  webhooks:
    - name: policy.test
      failurePolicy: Fail
      namespaceSelector: {matchLabels: {policy: "strict"}}
      clientConfig: {service: {namespace: shop, name: web}}
      rules: [{resources: [pods], operations: [CREATE]}]
- {kind: Endpoints, metadata: {name: web, namespace: shop}, subsets: [addresses: [targetRef: {name: web-0}]]}
# expected: irreplaceable cp1 shop/web-0 (podAffinity app)
# Its peer is gone.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [labelSelector: {matchLabels: {app: db}}]}}}
  status: {phase: Running}
# expected: irreplaceable cp1 shop/web-0 (schedulerName batch, no such scheduler pod)
# Its scheduler is gone.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, schedulerName: batch}
  status: {phase: Running}
- kind: Pod
  metadata: {name: kube-scheduler-cp1, namespace: kube-system, labels: {app: kube}, ownerReferences: [{kind: Node, name: kube, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
# expected: left-behind cp1 shop/web-0 (spec.containers)
# An image that was set on the pod.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}], managedFields: [{manager: kubectl-set, fieldsV1: {"f:spec": {"f:containers": {}}}}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
# expected: left-behind cp1 shop/web-0 (label app=web, service/web)
# A label that was set on the pod.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}], managedFields: [{manager: kubectl-label, fieldsV1: {"f:metadata": {"f:labels": {"f:app": {}}}}}]}
  spec: {nodeName: cp1, containers: [name: app]}
  status: {phase: Running}
- {kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}}}
# expected: left-behind cp1 shop/web-0 (10.244.0.9, endpoints/db)
# Handwritten endpoints.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running, podIP: 10.244.0.9}
- {kind: Endpoints, metadata: {name: db, namespace: shop, managedFields: [manager: kubectl-create]}, subsets: [addresses: [ip: 10.244.0.9]]}
# expected:
# Those of an operator.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running, podIP: 10.244.0.9}
- {kind: Endpoints, metadata: {name: db, namespace: shop, managedFields: [manager: Patroni]}, subsets: [addresses: [ip: 10.244.0.9]]}
# expected: left-behind cp1 shop/web-0 (hostPath /data/web); unverified cp1 shop/web-0 (/data/web)
# Data on the node.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [{name: v, hostPath: {path: /data/web}}], containers: [{volumeMounts: [{name: v}]}]}
  status: {phase: Running}
# expected:
# The same if the template names the node.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}], managedFields: [{manager: kube-controller-manager, fieldsV1: {"f:spec": {"f:nodeName": {}}}}]}
  spec: {nodeName: cp1, volumes: [{name: v, hostPath: {path: /data/web}}], containers: [{volumeMounts: [{name: v}]}]}
  status: {phase: Running}
# expected: unverified cp1 shop/web-0 (controller of Cluster)
# An operator.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: Cluster, name: web, controller: true}]}
  spec: {nodeName: cp1}
  status: {phase: Running}
# expected: missing-object cp1 configmap/web/port (shop/web-0), secret/tls (shop/web-0)
# A key and a Secret; another is optional.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, containers: [env: [valueFrom: {configMapKeyRef: {name: web, key: port}}]], volumes: [secret: {secretName: tls}, secret: {secretName: extra, optional: true}]}
  status: {phase: Running}
- {kind: ConfigMap, metadata: {name: web, namespace: shop}, data: {host: a}}
# expected: missing-object cp1 service/db (shop/web-0)
# An init container waits.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, initContainers: [waitsFor: ["", db.shop.svc]]}
  status: {phase: Running}
# expected: absent-tag cp1 web:2; pull-always cp1 web:2
# A tag that the node no longer has.
- {kind: Node, metadata: {name: cp1}, status: {images: [names: ["images.test/web:1"]], allocatable: {pods: "110", memory: 1Gi}}}
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, containers: [{image: "images.test/web:2", imagePullPolicy: Always}]}
  status: {phase: Running}
# expected:
# A directory in /run that another pod creates.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [hostPath: {path: /run/agent/a, type: File}, hostPath: {path: /var/run/agent, type: DirectoryOrCreate}]}
  status: {phase: Running}
# expected: git-volume shop/web-0
# A gitRepo volume.
- kind: Pod
  metadata: {name: web-0, namespace: shop, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]}
  spec: {nodeName: cp1, volumes: [gitRepo: {repository: a}]}
  status: {phase: Running}

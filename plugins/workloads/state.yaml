# A workload explains only the failures whose chain of references has it.
state:
  deployments:
    kind: apiField
    probe: workloads.api-objects
    object: Deployment
    fields: [spec]
    readBy: {workloads: ['changed *'], coredns: ['Deployment kube-system/coredns*']}
    routine: &scaled ['* spec.replicas=1*', '* spec.replicas=2*', '* spec.replicas=3*', '* spec.replicas=4*', '* spec.replicas=5*', '* spec.replicas=6*', '* spec.replicas=7*', '* spec.replicas=8*', '* spec.replicas=9*']
    upgradeChanges: ['*[coredns].image']
    keep: ['* kube-system/*.image']
  replica-sets: {kind: apiField, probe: workloads.api-objects, object: ReplicaSet, fields: [spec.template], earlierOf: [deployments]}
  daemon-sets:
    kind: apiField
    probe: workloads.api-objects
    object: DaemonSet
    fields: [spec]
    readBy: {workloads: ['changed *'], kube-proxy: ['DaemonSet kube-system/kube-proxy*'], cni: ['*/calico-node*', '*/kube-flannel*', '*/cilium*']}
    upgradeChanges: ['*[kube-proxy].image']
    keep: ['*-system/*.image', '*-flannel/*.image']
  # A newer image may have migrated the data, and it may be stopped for a restore.
  stateful-sets:
    kind: apiField
    probe: workloads.api-objects
    object: StatefulSet
    fields: [spec]
    readBy: {workloads: ['changed *']}
    routine: *scaled
    keep: ['*.image', '* spec.replicas']
  services:
    kind: apiField
    probe: workloads.api-objects
    object: Service
    fields: [spec]
    readBy: {workloads: ['changed *'], coredns: ['Service kube-system/kube-dns*']}
    keep: ['* spec.clusterIP', '* spec.type']
  network-policies: {kind: apiField, probe: workloads.api-objects, object: NetworkPolicy, fields: [spec], readBy: {coredns: ['added NetworkPolicy kube-system/*']}}
  node-objects:
    kind: apiField
    probe: workloads.api-objects
    object: Node
    fields: [spec, metadata.labels]
    readBy: {workloads: ['changed *']}
    effects: ['* spec.taints[node.kubernetes.io/*']
  # Only those with a subject that belongs to the cluster itself.
  role-bindings:
    kind: apiField
    probe: workloads.add-ons
    object: ClusterRoleBinding
    fields: [roleRef, subjects]
    readBy:
      kube-proxy: ['* *node-proxier*']
      coredns: ['* system:coredns*']
      scheduler: ['* system:kube-scheduler*', '* system:volume-scheduler*']
      controller-manager: ['* system:kube-controller-manager*', '* system:controller:*']
    routine: ['added *']
  # Only those that no controller of Kubernetes maintains.
  endpoint-slices: {kind: apiField, probe: workloads.api-objects, object: EndpointSlice, fields: [metadata.labels], readBy: {workloads: ['added *']}}
  # Admission refuses a request in words that name the reason. These are policy, and have no revert.
  resource-quotas: {kind: apiField, probe: workloads.api-objects, object: ResourceQuota, fields: [spec], readBy: &admission {apiserver: ['*']}, minor: ['*']}
  limit-ranges: {kind: apiField, probe: workloads.api-objects, object: LimitRange, fields: [spec], readBy: *admission, minor: ['*']}
  validating-webhooks: {kind: apiField, probe: workloads.add-ons, object: ValidatingWebhookConfiguration, fields: [webhooks], readBy: *admission, minor: ['*']}
  mutating-webhooks: {kind: apiField, probe: workloads.add-ons, object: MutatingWebhookConfiguration, fields: [webhooks], readBy: *admission, minor: ['*']}
  # The fields of system objects that managedFields shows to have been written in the last 15 minutes.
  edited-objects:
    kind: apiField
    probe: workloads.policies
    pattern: '^\S+Z (\w+ \S+) edited=(.+)'
    times: true
    clusterWide: true
    readBy:
      coredns: ['* kube-system/coredns *']
      kube-proxy: ['* kube-system/kube-proxy *']
      cni: ['*/calico-* *', '*/kube-flannel* *', '*/cilium* *']

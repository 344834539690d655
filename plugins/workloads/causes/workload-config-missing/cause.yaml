cause: workload-config-missing
component: workloads
title: Workload ConfigMap or Secret not found (CreateContainerConfigError)
sentence: A pod on {node} is waiting for a ConfigMap or Secret that does not exist
object:
  - {apiObject: 'ConfigMap/Secret {seen.name}', actual: missing, expected: present}
  - {apiObject: ConfigMap/Secret}
messages:
  - 'Error: configmap ... not found'
  - 'Error: secret ... not found'
  - 'is waiting to start: CreateContainerConfigError'
  - 'couldn''t find key ... in'
why: The kubelet does not create a container until every referenced object and key exists in the pod's namespace.
impact: 'The pod stays in CreateContainerConfigError until the missing ConfigMap, Secret or key is created.'
diagnosis: >-
  A pod is in CreateContainerConfigError, and a missing ConfigMap, Secret or key was reported in the last 10 minutes.
proof: seen workloads.log.row-config and seen workloads.log.config-missing within 10 minutes
excludedBy: workloads.pod-count at least 1 and not workloads.config-waits exists
supports:
  - strong:
      all:
        - seen workloads.log.row-config
        - apiserver.livez is 200
        - not seen workloads.log.config-system within 10 minutes
        - not seen kubelet.log.sandbox-image within 3 minutes
        - not seen kubelet.log.network-not-ready within 3 minutes
  - strong: seen workloads.log.config-missing within 10 minutes
  - moderate: seen workloads.log.row-config
contradicts:
  - {if: seen kubeadm-config-map-missing, weight: 5}
  - moderate: seen apiserver.log.refused
  - moderate: seen kubelet.log.network-not-ready
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - strong: seen workloads.log.config-system
prior: 0.15
decidedBy: [workloads.pods, workloads.events, kubelet.journal]
steps:
  - text: Check the pod events to see which ConfigMap or Secret is missing.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done | grep -E 'not found|find key'
  - text: List the ConfigMaps and Secrets in the namespace.
    command: kubectl get configmaps,secrets -n {your.namespace}
  - text: 'Create the ConfigMap or Secret, or correct its name in the workload manifest; the pod starts automatically.'
    command: kubectl -n {your.namespace} create configmap {your.name} --from-file={your.file}
    risk: Creates one ConfigMap or Secret.
sources:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
  - https://kubernetes.io/docs/concepts/configuration/secret/

facts:
  workloads.config-waits:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<subject>\S+ +\S+) +\d+/\d+ +(?P<value>(?:Init:)?(?:CreateContainerConfigError|ContainerCreating|PodInitializing))\b

signatures:
  workloads.log.config-system:
    component: workloads
    health: degraded
    title: System ConfigMap or Secret not found
    in: [workloads.events, kubelet.journal*]
    pattern:
      - '(?:configmap|secret) \\*\"(?:kube-root-ca\.crt|node-certs|typha-certs|tigera-\S*|calico-\S*|coredns|kube-proxy|cilium-\S*|kube-flannel-cfg)\\*\" not found'
      - '_(?:kube-system|calico-system|calico-apiserver|tigera-operator|kube-flannel|kube-public|cilium\S*|metallb-system|ingress-nginx|cert-manager)\([^\n]*(?:configmap|secret) \\*\"[^\"\\]+\\*\" not found'

  workloads.log.row-config:
    component: workloads
    health: degraded
    title: Pod is missing a ConfigMap or Secret
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:CreateContainerConfigError)\b

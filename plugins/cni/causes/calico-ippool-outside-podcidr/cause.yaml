cause: calico-ippool-outside-podcidr
component: cni
title: Calico IP pool is outside the cluster pod CIDR
sentence: The Calico operator rejects the IP pool because it is outside the kubeadm pod CIDR
object: {apiField: spec.calicoNetwork.ipPools, in: Installation default, actual: '{seen.pool}'}
messages:
  - 'IPPool ... is not within the platform''s configured pod network CIDR'
  - 'Could not resolve CalicoNetwork IPPool and kubeadm configuration'
why: >-
  The operator checks the IP pool in the Installation against podSubnet in kubeadm-config. If the pool is outside it,
  the operator deploys nothing: no calico-node and no CNI configuration.
impact: calico-node is not deployed, so nodes stay NotReady and pods stay Pending.
diagnosis: The Calico operator reports that the IP pool is outside the cluster pod CIDR.
excludedBy: cni.program-count exists and not seen cni.calico.pool-outside within 20 minutes and not seen cni.calico.degraded
proof:
  any:
    - calico.degraded matches "is not within the platform|missing required podSubnet" and calico.agents-ready does not exist
    - seen cni.calico.pool-outside and given calico.pod exists
supports:
  - strong: seen cni.calico.pool-outside
prior: 0.3
explains: [tigera-operator, cni]
decidedBy: [cni.agent-log]
steps:
  - text: Compare the network add-on's CIDR with the cluster pod CIDR.
    command: kubectl -n kube-system get cm kubeadm-config -o yaml | grep -i podSubnet; kubectl get installation default -o yaml | grep cidr; kubectl get tigerastatus
  - text: Set the IP pool in the Installation to the cluster pod CIDR.
    command: kubectl patch installation default --type merge -p '{"spec":{"calicoNetwork":{"ipPools":[{"cidr":"{your.pod_subnet}"}]}}}'
    risk: Back up the Installation first; pods in an existing pool must be recreated
sources:
  - https://docs.tigera.io/calico/latest/reference/installation/api
  - https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go

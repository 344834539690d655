cause: dual-stack-cidrs-not-configured
component: cni
title: Dual-stack CIDRs are not configured
sentence: Dual-stack is requested, but the cluster CIDRs cover only one IP family
object: {apiField: data.ClusterConfiguration.networking, in: ConfigMap kube-system/kubeadm-config}
messages:
  - 'this cluster is not configured for dual-stack services'
  - 'Invalid value: "IPv6": not configured on this cluster'
  - 'required IPv6 PodCIDR not available'
why: >-
  Dual-stack requires one CIDR per IP family for Services (kube-apiserver) and pods (kube-controller-manager,
  kube-proxy, and the CNI plugin). kubeadm accepts them as a comma-separated pair.
impact: Services that require the second IP family are rejected, and pods get addresses from only one family.
diagnosis: >-
  An error states that the cluster is not configured for dual-stack, or that the CIDRs do not cover both IP families.
excludedBy:
  all:
    - cni.program-count exists
    - not seen cni.dual.not-configured within 20 minutes
    - not seen cni.dual.cidr-mismatch within 20 minutes
supports:
  - strong: seen cni.dual.not-configured
  - moderate: seen cni.dual.cidr-mismatch
  - moderate: seen cni.dual.cidr-mismatch and seen cni.text.dual-stack
  - hint: seen cni.text.dual-stack
prior: 0.2
decidedBy: [kubelet.journal, cni.agent-log]
steps:
  - text: Check the CIDRs in kubeadm-config and the manifests.
    command: kubectl -n kube-system get cm kubeadm-config -o yaml | grep -iE 'subnet'; grep -hE 'cluster-ip-range|cluster-cidr' {path.manifests}/*.yaml
  - text: >-
      Specify both IPv4 and IPv6 CIDRs, with the existing CIDR first: --service-cluster-ip-range for kube-apiserver and kube-controller-manager,
      --cluster-cidr for kube-controller-manager, and clusterCIDR for kube-proxy. Add a second IP pool to the CNI plugin.
    risk: The control plane restarts; existing nodes keep a single pod CIDR until they rejoin
sources:
  - https://kubernetes.io/docs/concepts/services-networking/dual-stack/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/dual-stack-support/

signatures:
  cni.dual.cidr-mismatch:
    component: network
    title: CIDRs are set for only one IP family (IPv4 or IPv6)
    pattern:
      - '(?:expected|must be|requires?) .{0,40}(?:one|two|2|both).{0,30}(?:IPv4 and IPv6|IPv4 or IPv6|ip families|dual-?stack).{0,40}'
      - '(?:cluster|service|pod)-?[Cc](?:idr|IDR)s?.{0,60}(?:must share the same IP version|dual-?stack|of the same (?:ip )?family)'
      - '(?:failed to find|has no|no) (?:configured Calico pools|IPv6 (?:address|pool|pod ?CIDR|subnet)).{0,60}'
      - 'node-cidr-mask-size-ipv6(?:$|[^ ]| [^i]| i[^n])'
      - '[Ff]ailed to request IPv6'
      - 'Subnet: Invalid value: \\*\"\S+,\S+\\*\": couldn''t parse subnet'
      - 'advertise.?address.{0,60}(?:does not match|family).{0,40}IPv[46]'
      - '(?:primary|secondary) (?:service|cluster).{0,30}(?:CIDR|range).{0,40}(?:family|required|missing)'
      - 'IPv6 (?:is )?enabled but no IPv6'
      - 'EnableIPv6.{0,60}(?:no|not)'

  cni.dual.not-configured:
    component: network
    title: Cluster is single-stack
    pattern:
      - 'not configured for dual-stack services'
      - 'ip[Ff]amil(?:y|ies).{0,80}not configured on (?:this )?cluster'
      - 'ipfamily IPv[46] is not configured'
      - 'dual-?stack .{0,40}(?:is )?not (?:enabled|configured|supported)'
      - 'required IPv6 PodCIDR not available'
      - 'may only be (?:used|set) (?:when|if).{0,30}(?:dual-?stack|IPv6DualStack)'

  cni.text.dual-stack:
    component: network
    health: healthy
    title: Dual-stack is requested
    pattern: '(?i)ipFamilyPolicy|RequireDualStack|PreferDualStack|IPv6DualStack'

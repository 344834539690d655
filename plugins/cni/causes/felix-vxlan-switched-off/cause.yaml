cause: felix-vxlan-switched-off
component: cni
title: Calico uses the VXLAN backend, but FelixConfiguration disables VXLAN
sentence: 'An IPPool uses VXLAN, but vxlanEnabled is false in FelixConfiguration default'
object: {apiField: spec.vxlanEnabled, in: FelixConfiguration default, actual: 'false', expected: 'true'}
why: Without BGP or the vxlan.calico device, there are no routes to pods on other nodes.
impact: Pods cannot reach pods on other nodes.
diagnosis: The log shows that Calico uses the VXLAN backend while VXLAN is disabled in Felix.
scope: cluster
proof: calico.setting[vxlanEnabled] is false and calico.encapsulation matches ^vxlan
supports:
  - strong: check cni.calico-vxlan is failed
decidedBy: [cni.agent-log]
steps:
  - text: Set vxlanEnabled to true in the FelixConfiguration, or remove the field.
    command: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"vxlanEnabled":true}}'''
sources:
  - https://docs.tigera.io/calico/latest/reference/resources/felixconfig

checks:
  cni.calico-vxlan:
    component: cni
    title: Calico VXLAN
    outcomes:
      - {if: 'calico.setting[vxlanEnabled] is false and calico.encapsulation matches ^vxlan', failed: 'VXLAN is disabled in Felix'}
      - {if: seen cni.calico.vxlan-backend and seen cni.calico.vxlan-disabled, failed: 'VXLAN is disabled in Felix'}
      - {if: seen cni.calico.vxlan-backend, healthy: Calico uses VXLAN instead of BGP}
    otherwise: {healthy: 'The log does not mention the VXLAN backend'}

signatures:
  cni.calico.vxlan-backend:
    component: cni
    health: healthy
    title: 'Calico uses VXLAN instead of BGP'
    in: ['*']
    pattern: 'CALICO_NETWORKING_BACKEND is vxlan'

  cni.calico.vxlan-disabled:
    component: cni
    health: healthy
    title: VXLAN is disabled in Felix
    in: ['*']
    pattern: '(?i)vxlanEnabled: ?false'

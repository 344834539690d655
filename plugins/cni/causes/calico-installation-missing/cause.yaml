cause: calico-installation-missing
component: tigera-operator
title: 'The Calico Installation resource is missing'
sentence: 'The Installation resource is missing, so the Tigera operator does not install Calico'
object: {apiObject: Installation default, actual: missing, expected: present}
why: 'The operator deploys nothing until an Installation named default exists.'
impact: New pods on affected nodes get no network and cannot start.
diagnosis: The operator has no Installation named default, and no calico-node pod is Ready.
scope: cluster
proof: calico.listed is operator and not calico.installation is default and not calico.agents-ready above 0
supports:
  - strong: seen cni.calico.no-installation
prior: 0.3
decidedBy: [calico.operator-log]
steps:
  - text: 'Set the pod CIDR in custom-resources.yaml of your Calico release, and create its resources.'
sources:
  - https://docs.tigera.io/calico/latest/reference/installation/api

signatures:
  cni.calico.no-installation:
    component: cni
    title: 'The Calico Installation resource is missing'
    in: ['*']
    pattern: '\(NotFound\): installations\.operator\.tigera\.io \W*default\W* not found'

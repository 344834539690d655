cause: node-awaits-cloud-controller
component: workloads
title: 'Node is uninitialized: cloud controller manager is not running'
sentence: 'A node still has the "uninitialized" taint: no cloud controller has initialized it'
object: {program: cloud-controller-manager}
messages:
  - 'node(s) had untolerated taint {node.cloudprovider.kubernetes.io/uninitialized: true}'
why: >-
  With an external cloud provider, each node is tainted until the cloud controller manager sets its addresses. In k3s
  and RKE2, setting a provider or disable-cloud-controller disables the built-in controller.
impact: Pods that do not tolerate the taint are not scheduled to the node and may stay Pending.
diagnosis: The node still has the node.cloudprovider.kubernetes.io/uninitialized taint.
supports:
  - strong: seen workloads.text.uninitialized
prior: 0.4
decidedBy: [workloads.pods]
steps:
  - text: Check that a cloud controller pod is running and read its log.
    command: 'kubectl get pods -A | grep -i cloud'
  - text: >-
      Install the cloud provider's controller or fix its credentials. Alternatively, remove the provider from the config
      and restart the service.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/running-cloud-controller/
  - https://github.com/rancher/rke2/issues/10346

signatures:
  workloads.text.uninitialized:
    component: workloads
    title: 'Node is uninitialized: cloud controller manager is not running'
    in: ['*']
    pattern: '^(?:Taints:)? +node\.cloudprovider\.kubernetes\.io/uninitialized=true:NoSchedule\s*$|had (?:untolerated )?taint \{node\.cloudprovider\.kubernetes\.io/uninitialized'

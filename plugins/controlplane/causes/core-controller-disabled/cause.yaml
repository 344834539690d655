cause: core-controller-disabled
component: controller-manager
title: 'A core controller is disabled in kube-controller-manager'
sentence: kube-controller-manager on {node} does not run a core controller
object:
  - if: 'controller-manager.core-disabled matches "^--controllers="'
    flag: --controllers
    in: kube-controller-manager
    actual: '{controller-manager.flag-controllers}'
  - {flag: '{controller-manager.core-disabled}', in: kube-controller-manager}
why: 'The process stays healthy and logs no error, but the objects of that controller are not reconciled.'
impact: 'Depending on the controller, Services get no endpoints, PVCs stay Pending, or deletions never finish.'
diagnosis: 'The --controllers flag excludes the controller, or it has zero workers.'
# No proof: another process may run the controller.
supports:
  - strong: controller-manager.core-disabled exists
decidedBy: [controller-manager.manifest]
steps:
  - text: 'Enable the controller in the kube-controller-manager manifest.'
    command: grep -e --controllers -e --concurrent {path.manifests}/kube-controller-manager.yaml
sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/']

facts:
  # Workload controllers are left out: the status of their objects shows that they do not run.
  controller-manager.core-disabled:
    type: text
    from: [controller-manager.manifest]
    pattern: '^ *- ["\x27]?(?P<value>--controllers=(?:\S*,)?-{term.core-controller}(?:-controller)?(?:,[\w,*-]+)?|--concurrent-(?:service-endpoint|gc|namespace|cron-job|resource-quota)-syncs=0)["\x27]?$'

checks:
  controller-manager.core-controllers:
    component: controller-manager
    title: 'Core controllers'
    outcomes:
      - if: controller-manager.core-disabled exists
        failed: 'kube-controller-manager on {node} does not run a core controller: {controller-manager.core-disabled}'
    otherwise: {healthy: 'No core controller is excluded'}

terms:
  core-controller:
    - 'endpointslice'
    - 'garbage-?collector'
    - 'namespace'
    - 'cronjob'
    - 'serviceaccount'
    - 'persistentvolume-binder'
    - 'root-ca-cert\w*-publisher'
    - 'p\w+-protection'
    - 'resourcequota'
    - 'disruption'

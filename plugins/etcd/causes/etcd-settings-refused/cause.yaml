cause: etcd-settings-refused
component: etcd
title: etcd service configuration is invalid
sentence: etcd on {node} exits because of an invalid service setting
object:
  - {file: '{path.etcd-settings}', actual: '{seen.reason}'}
  - {unit: etcd, actual: '{seen.reason}'}
messages:
  - 'error verifying flags, ... See ''etcd --help'''
  - 'Job for etcd.service failed because the control process exited with error code'
why: >-
  The service reads its settings from an environment file. etcd exits on the first invalid or conflicting value, and
  systemd keeps restarting it.
impact: etcd.service exits on every start. If it is the only member or quorum is lost, the API is unavailable.
diagnosis: 'etcd.service is in the "activating" or "failed" state, and its log reports an invalid or conflicting setting.'
proof:
  all:
    - etcd.setting exists
    - etcd.unit-active in [activating, failed]
    - seen etcd.log.bad-setting
excludedBy: etcd.unit-active in [active, inactive] or etcd.manifest-file is present
supports:
  - strong: seen etcd.log.bad-setting and seen etcd.log.unit-started
prior: 0.2
decidedBy: [etcd.log, etcd.manifest]
steps:
  - text: >-
      Fix the reported variable in the etcd environment file. With Kubespray, also update the inventory, or the next run
      reverts the fix.
    command: vi {path.etcd-settings}
  - text: Restart etcd.
    command: systemctl restart etcd
sources:
  - https://github.com/kubernetes-sigs/kubespray/blob/master/roles/etcd/templates/etcd.env.j2
  - https://etcd.io/docs/v3.5/op-guide/configuration/

signatures:
  etcd.log.bad-setting:
    component: etcd
    title: Invalid etcd setting
    in: [etcd.log]
    pattern: '(?P<reason>invalid value \\?"[^\n]*?" for ETCD_\w+|--election-timeout\[\d+ms\] [^"\n]*|conflicting environment variable[^\n]*)'

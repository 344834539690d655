cause: etcd-liveness-probe-kills
component: etcd
title: Liveness probe kills etcd before leader election
sentence: The kubelet on {node} restarts a healthy etcd member because its probe checks cluster-wide health
object: {setting: livenessProbe.httpGet.path, in: '{path.manifests}/etcd.yaml', actual: '{etcd.probe-path}'}
messages:
  - 'Container etcd failed liveness probe, will be restarted'
  - 'serving /health false; no leader'
why: >-
  Older manifests probe /health, which fails when there is no leader, an alarm is active, or the disk is slow. If all members restart at once, the
  kubelet keeps killing them before they elect a leader, which delays recovery.
impact: etcd members keep restarting before they elect a leader, and the API stays unavailable.
diagnosis: >-
  etcd was restarted at least twice in 15 minutes because of failed probes. /health passes only with serializable=true, and there is no NOSPACE alarm.
proof:
  all:
    - seen etcd.log.probe-kill 2 times within 15 minutes
    - etcd.serializable-health is "true"
    - etcd.health-value is "false"
    - not etcd.health-reason contains NOSPACE
excludedBy: etcd.alarms contains NOSPACE
supports:
  - moderate: seen etcd.log.any-probe-failed and seen etcd.log.described-etcd
  - moderate: seen etcd.log.probe-kill
  - moderate: seen etcd.log.probe-kill within 1 minutes
  - hint: seen etcd.log.probe-failed
  - hint: seen etcd.log.probe-failed within 1 minutes
  - hint: seen etcd.log.old-probe
  - moderate:
      all:
        - seen etcd.log.probe-kill or seen etcd.log.probe-failed
        - seen etcd.log.health-no-leader or seen etcd.log.election
  - hint: (seen etcd.log.probe-kill or seen etcd.log.probe-failed) and seen etcd.log.terminated
  - hint: (seen etcd.log.probe-kill or seen etcd.log.probe-failed) and etcd.probe-path is /health
contradicts:
  - strong: seen etcd.log.corrupt
  - strong: seen etcd.log.disk-full
  - strong: seen etcd.log.no-space-alarm
  - strong: seen etcd.log.permission
  - strong: seen etcd.log.address
  - strong: seen etcd.log.bad-flag
  - moderate: seen certificates.log.expired
  - moderate: seen etcd.log.cluster-id
  - moderate: seen etcd.log.says-slow-disk
  - strong: seen kubelet.log.cgroup-path
  - hint: seen kubelet.log.sandbox-changed
prior: 0.15
decidedBy: [etcd.health, kubelet.journal, etcd.manifest]
repair:
  if: etcd.serializable-health is "true" and etcd.probe-path is /health
  setting: spec.containers[etcd].livenessProbe.httpGet.path
  in: '{path.manifests}/etcd.yaml'
  to: /health?serializable=true
steps:
  - text: Verify that the etcd member on this node is healthy.
    command: curl -s 'http://127.0.0.1:2381/health?serializable=true'
  - text: Back up etcd.yaml outside the manifests directory.
    command: cp -a {path.manifests}/etcd.yaml /root/
  - text: >-
      In etcd.yaml, set the liveness probe path to /health?serializable=true (etcd 3.5.3+) or /livez (3.6). Configure a startupProbe that gives etcd
      enough time to start.
    command: vi {path.manifests}/etcd.yaml
    risk: Saving the manifest restarts etcd
sources:
  - https://github.com/kubernetes/kubeadm/issues/2567
  - https://github.com/etcd-io/etcd/issues/13340
  - https://etcd.io/docs/v3.6/op-guide/monitoring/

facts:
  etcd.probe-path:
    type: text
    from: [etcd.manifest, static-pods.manifests]
    pattern: '^ +path: (?P<value>/health(?:[?]\S*)?)$'

signatures:
  etcd.log.described-etcd:
    component: etcd
    health: healthy
    title: kubectl describe output for etcd
    in: ['*']
    pattern: '(?:Liveness|Startup): +http-get https?://\S+:(?:2381|2379)/|(?:Created|Started) container:? etcd\b|[Cc]ontainer image \S*/etcd:\S+ already present'

  etcd.log.health-no-leader:
    component: etcd
    health: degraded
    title: etcd health endpoint reports no leader
    pattern: '/health error[^\n]*(?:NO LEADER|no leader)|RAFT NO LEADER|serving /health false; no leader|QGET ERROR:'

  etcd.log.old-probe:
    component: etcd
    health: degraded
    title: etcd probe checks cluster-wide health
    pattern: '^\s+path: /health\s*$'

  etcd.log.probe-failed:
    component: etcd
    health: degraded
    title: etcd probe failed
    pattern: (?:Liveness|Startup) probe (?:for \\*"etcd-|failed[^\n]*:2381/)|probeType=\\*"?(?:Liveness|Startup)\\*"?[^\n]*containerName=\\*"?etcd\\*"?|pod/etcd-\S+\s+(?:Liveness|Startup) probe failed

cause: containerd-stale-cni-dir-watch
component: runtime
title: containerd no longer detects changes in the CNI config directory
sentence: '{cni.winner} on {node} exists and is valid, but containerd has not loaded it'
object: {unit: '{unit.runtime}', actual: '{runtime.last-cni-load}'}
messages:
  - 'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
  - 'cni conf dir is removed, stop watching'
  - 'cni config load failed: no network config found in {path.cni-config}'
why: >-
  containerd watches the CNI config directory for changes. If the directory is deleted and recreated, containerd keeps
  watching the deleted one and does not load the new config until it restarts.
impact: The node stays NotReady, and new pods on it get no network.
diagnosis: >-
  A valid CNI config exists, but the kubelet still reports that the network is not ready. containerd started before the
  config was written, or reports "no network config found".
proof:
  any:
    - all:
        - cni.not-ready-now at least 1
        - cni.config-age at least 25
        - cni.watched-since is before
        - cni.valid is true
        - cni.config-count at least 1
        - runtime.unit-active is active
    - all:
        - not cni.not-ready-now is 0
        - seen kubelet.log.network-not-ready within 2 minutes
        - runtime.network-ready is false
        - runtime.last-cni-load matches "no network config found"
        - cni.valid is true
        - cni.config-count at least 1
excludedBy: runtime.network-ready is true or cni.config-count is 0 or check cni.known-version is failed
supports:
  - strong: seen cni.log.dir-watch-lost
  - moderate: {all: [seen cni.log.no-config-in-dir or seen cni.info.no-config, seen cni.text.conf-in-default-dir]}
  - moderate: seen cni.info.no-config and seen cni.text.conf-in-default-dir
  - moderate: seen kubelet.log.network-not-ready and seen cni.text.conf-in-default-dir
  - moderate:
      all:
        - seen cni.text.dir-recreated
        - any: [seen cni.log.no-config-in-dir or seen cni.info.no-config, seen kubelet.log.network-not-ready]
  - moderate: seen cni.log.dir-event-ignored and seen cni.text.conf-in-default-dir
  - strong: cni.config-count at least 1 and runtime.last-cni-load matches "no network config found"
contradicts:
  - moderate: seen cni.log.no-config-in-other-dir
  - moderate: seen cni.text.conf-dir-setting
  - moderate: seen cni.text.agent-writes-elsewhere
prior: 0.25
explains: [cni]
decidedBy: [cni.config, runtime.cri-info]
repair: {if: runtime.name is containerd, unit: '{unit.runtime}', do: restart}
steps:
  - text: Compare the CNI config directory with lastCNILoadStatus in crictl info.
    command: ls -la {path.cni-config}; crictl info | grep lastCNILoadStatus
  - text: Restart containerd.
    command: systemctl restart containerd
    risk: Running containers are not affected
  - text: Verify that the node becomes Ready. In the future, empty the CNI config directory instead of deleting it.
    command: kubectl get nodes
sources:
  - https://github.com/containerd/containerd/issues/6490
  - https://github.com/containerd/containerd/issues/11209
  - https://github.com/containerd/containerd/pull/10646

facts:
  cni.config-age:
    type: int
    from: [cni.errors]
    pattern: ^config-age (?P<value>\d+)$
    title: CNI config age in seconds
  cni.watched-since:
    type: text
    from: [cni.errors]
    pattern: ^watched-since (?P<value>\S+)$
    title: Whether containerd started before or after the CNI config was written

signatures:
  cni.log.dir-event-ignored:
    component: cni
    health: degraded
    title: Runtime ignored a change in the CNI config directory
    in: [runtime.journal]
    pattern: 'ignore event from cni conf dir: (?:CREATE|RENAME)'

  cni.log.dir-watch-lost:
    component: cni
    title: Runtime stopped watching the CNI config directory
    in: [runtime.journal]
    pattern: 'cni conf dir is removed, stop watching|change event from cni conf dir: (?:REMOVE|RENAME)\s+\\*"\S*net\.d/?\\*"|cni network conf monitor error|(?:cni|CNI).{0,40}(?:fsnotify|inotify|watch\w*).{0,40}(?:closed|removed|stopped|no such file)'

  cni.text.dir-recreated:
    component: network
    health: healthy
    title: CNI config directory was deleted
    pattern: '\b(?:rm|mv)\b.{0,60}/etc/cni(?:/net\.d)?(?:/?[ \''"`.,;]|/?$)'

cause: k3s-cluster-reset-left-on
component: kubelet
title: cluster-reset is still enabled after an etcd reset
sentence: cluster-reset is still set on {node}, and {seen.file} blocks a second reset
object: {setting: cluster-reset, in: '{path.config}', actual: present}
messages:
  - 'please remove the cluster-reset flag and start k3s normally'
  - 'Managed etcd cluster membership was previously reset'
why: >-
  An etcd reset creates the reset-flag file so that it is not repeated by accident. A normal start removes the file, but
  while cluster-reset is set, the server exits instead.
impact: The server exits on every start, and its API is down.
diagnosis: The server logs that a cluster reset was already performed and refers to the reset-flag file.
# Logged at every start, seconds apart: an older line predates the removal of the option.
proof: seen kubelet.log.k3s-reset-again and seen kubelet.log.k3s-reset-again within 2 minutes
supports:
  - strong: seen kubelet.log.k3s-reset-again within 2 minutes
prior: 0.5
decidedBy: [kubelet.journal]
# Keep the reset-flag file: otherwise, if the option is also set elsewhere, the next start resets etcd again.
repair: {if: 'distribution.reset-key[/etc/rancher/*] is true', setting: cluster-reset, in: '{subject}', do: remove}
steps:
  - text: Find where cluster-reset is set.
    command: grep -rsnE -- 'cluster-reset|CLUSTER_RESET' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s*
  - text: Remove the cluster-reset option and start the service normally.
    command: systemctl daemon-reload && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
  - text: 'If you really need to reset etcd again, delete the reset-flag file first.'
    command: rm {seen.file}
    risk: A reset removes all other servers from etcd.
sources:
  - https://docs.k3s.io/cli/etcd-snapshot

facts:
  distribution.reset-key: {type: bool, from: [distribution.settings], pattern: '^cluster-reset: *"?(?P<value>true)\b'}

signatures:
  kubelet.log.k3s-reset-again:
    component: kubelet
    title: cluster-reset is still enabled after an etcd reset
    in: ['*']
    pattern: 'please remove the cluster-reset flag and start \S+ normally[^\n]*delete the (?:file at )?(?P<file>/[\w./-]+)'

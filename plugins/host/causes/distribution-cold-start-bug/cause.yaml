cause: distribution-cold-start-bug
component: etcd
title: k3s or RKE2 servers deadlock on cold start
sentence: k3s or RKE2 servers deadlock on cold start
object:
  - {if: seen host.text.of-rke2, program: rke2}
  - {if: seen host.text.of-k3s, program: k3s}
  - {program: k3s/rke2}
messages:
  - 'starting kubernetes: preparing server: failed to get CA certs'
  - 'Failed to test data store connection'
why: >-
  All servers were down at once. Before starting its datastore, each server requests certificates or data from another, and exits if none responds.
  Older k3s and RKE2 releases cannot recover automatically; newer ones read local data first.
impact: After a full cluster shutdown, no server starts and the API stays unavailable.
diagnosis: A k3s or RKE2 server exits at startup because another is unreachable.
supports:
  - strong: seen etcd.log.asks-others-first
prior: 0.3
decidedBy: [kubelet.installed, host.system]
steps:
  - text: Check the log to see which server this node is waiting for.
    command: journalctl -u k3s -u rke2-server --no-pager | grep -E 'level=(fatal|error)' | tail -n 20
  - text: 'Start the first server on its own: temporarily remove the "server:" line from config.yaml.'
    command: grep -n '^server:' /etc/rancher/k3s/config.yaml; systemctl restart k3s
    risk: If this server has no copy of the datastore, a new cluster is created.
  - text: If etcd quorum cannot be restored, reset the cluster with this server as its only member.
    command: k3s server --cluster-reset
    risk: You must delete the datastore on the other servers and rejoin them.
sources:
  - https://github.com/k3s-io/k3s/issues/2002
  - https://docs.k3s.io/cli/etcd-snapshot

signatures:
  etcd.log.store-untested:
    component: etcd
    health: degraded
    title: k3s or RKE2 server is waiting for its datastore
    in: ['*']
    pattern: 'Failed to test data store connection|Error from server \(ServiceUnavailable\)'

  etcd.log.asks-others-first:
    component: etcd
    title: Server exited because another server is unreachable
    in: ['*']
    pattern:
      - 'level=fatal msg=\\*"(?:starting kubernetes: )?(?:preparing server: )?(?:failed to (?:get CA certs|validate server configuration|bootstrap cluster data)[^\n]*)?(?:Get |https://)[^\n]*(?:/cacerts|/v1-(?:k3s|rke2)/server-bootstrap)[^\n]*(?:{term.unreachable}|503)'
      - 'level=fatal msg=\\*"[^\n]*failed to get CA certs: [^\n]*(?:connection refused|no route to host|i/o timeout|deadline exceeded|Client\.Timeout)'

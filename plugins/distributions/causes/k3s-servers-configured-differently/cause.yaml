cause: k3s-servers-configured-differently
component: kubelet
title: Critical configuration mismatch between k3s or RKE2 servers
sentence: A setting that must match on all servers differs on {node}
object:
  - {file: '{path.config}'}
  - {file: config.yaml}
messages:
  - 'critical configuration value mismatch between servers'
  - 'Unable to join cluster due to critical configuration value mismatch'
why: >-
  The pod and Service CIDRs, DNS address and domain, Flannel backend, Secrets encryption, and some disable-* options must match on all servers. A
  server with different values exits before joining.
impact: The server exits before joining the cluster.
diagnosis: The joining server logs a critical configuration mismatch.
proof: seen kubelet.log.k3s-critical-mismatch and seen kubelet.log.k3s-critical-mismatch within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-critical-mismatch within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: 'Find the mismatched settings in the log; older releases log them only with debug: true.'
    command: journalctl -u {unit.kubelet} --no-pager | grep -iE 'configuration mismatched|CriticalControlArgs' | tail
  - text: 'In config.yaml, change the mismatched settings to match the first server, then restart the service.'
    command: vi /etc/rancher/*/config.yaml && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.k3s.io/cli/server#critical-configuration-values
  - https://github.com/k3s-io/k3s/issues/12745
  - https://github.com/k3s-io/k3s/issues/4579

signatures:
  kubelet.log.k3s-critical-mismatch:
    component: kubelet
    title: Critical configuration mismatch between k3s or RKE2 servers
    in: ['*']
    pattern: 'critical configuration value mismatch'

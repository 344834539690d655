cause: distribution-etcd-args-break-restart
component: etcd
title: etcd-arg prevents k3s or RKE2 from restarting
sentence: 'etcd-arg on {node} overrides settings needed by the temporary etcd that k3s runs at startup'
object: {setting: etcd-arg, in: '{path.config}'}
messages:
  - 'cannot listen on TLS for ...: KeyFile and CertFile are not presented'
  - 'Failed to reconcile with temporary etcd'
why: >-
  On every start, k3s and RKE2 run a temporary etcd without TLS to read the cluster certificates. Any https URLs in
  etcd-arg apply to it too, so it exits with "KeyFile and CertFile are not presented". No certificates are missing.
impact: The k3s or RKE2 server does not come back after a restart, and its API is unavailable.
diagnosis: >-
  The service logged "KeyFile and CertFile are not presented" or "Failed to reconcile with temporary etcd" in the last
  30 minutes.
proof: seen etcd.log.temporary-etcd and seen etcd.log.temporary-etcd within 30 minutes
supports:
  - strong: seen etcd.log.temporary-etcd
  - moderate: seen etcd.text.listen-argument
prior: 0.45
decidedBy: [kubelet.installed, etcd.log]
steps:
  - text: Find the etcd-arg entries in the k3s or RKE2 configuration.
    command: grep -n -A8 'etcd-arg' /etc/rancher/*/config.yaml /etc/systemd/system/k3s.service
  - text: Remove the etcd-arg entries that set URLs or certificates, then start the server.
    command: systemctl restart k3s
    risk: Running pods are not affected.
sources:
  - https://github.com/k3s-io/k3s/issues/11012
  - https://docs.k3s.io/cli/server

signatures:
  etcd.log.temporary-etcd:
    component: etcd
    title: etcd is configured for TLS without certificates
    in: ['*']
    pattern: 'cannot listen on TLS for \S+: KeyFile and CertFile are not presented|[Ff]ailed to reconcile with temporary etcd.*(?:already in use|TLS|URL|--[a-z]|unmarshal|expected IP)'

  etcd.text.listen-argument:
    component: etcd
    health: degraded
    title: Custom etcd listen addresses are set
    in: [host.units]
    pattern: 'etcd-arg\S*[=: ]+\W*(?:listen|advertise|initial|cert|key|trusted|peer)-|^\s*- \W?(?:listen-(?:client|peer|metrics)-urls|initial-advertise-peer-urls)='

cause: rp-filter-loose-felix-fatal
component: network
title: Calico Felix fails to start with loose rp_filter
sentence: Felix on {node} exits because rp_filter is 2 (loose)
object: {sysctl: net.ipv4.conf.all.rp_filter, actual: '2'}
messages:
  - 'Kernel''s RPF check is set to ''loose'''
why: >-
  Calico requires net.ipv4.conf.all.rp_filter to be 0 or 1 to prevent IP spoofing by pods. Newer systemd versions set it to 2, which makes older
  Calico releases exit with a FATAL error.
impact: Felix exits, so calico-node does not become Ready and pod networking on the node is not configured.
diagnosis: net.ipv4.conf.all.rp_filter is 2, and Felix logged in the last 30 minutes that the RPF check is set to loose.
proof: seen network.log.rpf-loose within 30 minutes and given network.rp-filter[all] is 2
supports:
  - strong: seen network.log.rpf-loose
prior: 0.2
explains: [felix, cni, kube-proxy]
decidedBy: [network.addresses, cni.agent-log]
repair: {sysctl: net.ipv4.conf.all.rp_filter, to: '1'}
steps:
  - text: Set rp_filter to 1 in /etc/sysctl.d/99-calico.conf and apply it.
    command: printf 'net.ipv4.conf.all.rp_filter = 1\nnet.ipv4.conf.default.rp_filter = 1\n' >> /etc/sysctl.d/99-calico.conf && sysctl --system
    risk: May break asymmetric routing on the node
  - text: Or upgrade Calico (3.20 and later do not require changing rp_filter).
sources: [https://docs.tigera.io/calico/latest/reference/felix/configuration]

cause: rke2-probe-certificates-expired
component: certificates
title: 'The certificates that Rancher''s probes check have expired'
sentence: 'Rancher waits for the controller manager and the scheduler on {node}: their own certificates have probably expired'
why: >-
  In clusters that Rancher makes, these two sign their own serving certificates for a year, and older releases never
  renew them. The cluster works; Rancher stops at its probes.
supports:
  - strong: seen certificates.text.rancher-probes
prior: 0.4
explains: [certificates, certificates.*, kubelet, kubelet.*, host, host.*, runtime, runtime.*, apiserver, apiserver.*, etcd, etcd.*, controller-manager, scheduler, kube-proxy, kube-proxy.*, cni, cni.*, coredns, workloads, workloads.*, network, network.*]
tell: [kubelet.journal]
steps:
  - text: 'See their dates.'
    command: 'for c in {path.pki}/kube-*/kube-*.crt; do openssl x509 -noout -enddate -in $c; done'
  - text: 'Set them aside on every server, and restart both containers: they make new ones.'
    command: 'mkdir /root/old-probe-certificates && mv {path.pki}/kube-*/kube-*.[ck][re][ty] /root/old-probe-certificates; crictl rm -f $(crictl ps -q --name ''kube-scheduler|kube-controller-manager'')'
sources:
  - https://github.com/rancher/rancher/issues/41125

signatures:
  certificates.text.rancher-probes:
    component: certificates
    title: 'The certificates that Rancher''s probes check have expired'
    in: ['*']
    pattern: 'waiting for probes: kube-(?:controller-manager, kube-scheduler|controller-manager|scheduler)\s*$'

cause: rke2-probe-certificates-expired
component: certificates
title: Rancher probes fail on expired certificates
sentence: 'Rancher is waiting for the controller manager and scheduler on {node}: their certificates have likely expired'
object: {certificate: '{path.pki}/kube-*/kube-*.crt'}
messages:
  - 'waiting for probes: kube-controller-manager, kube-scheduler'
why: >-
  In Rancher-provisioned clusters, the controller manager and scheduler use self-signed serving certificates valid for
  one year, and older releases never renew them. The cluster works, but Rancher keeps waiting for its probes to pass.
impact: Rancher is stuck at "waiting for probes". The cluster itself keeps working.
diagnosis: >-
  Rancher is waiting for the kube-controller-manager or kube-scheduler probe, and a request fails with "certificate has
  expired".
supports:
  # Normal for a minute on any new node.
  - hint: seen certificates.text.rancher-probes
  - strong: seen certificates.text.rancher-probes and seen certificates.text.probe-expired
prior: 0.4
explains: [runtime]
decidedBy: [kubelet.journal]
steps:
  - text: Check when the controller manager and scheduler certificates expire.
    command: 'for c in {path.pki}/kube-*/kube-*.crt; do openssl x509 -noout -enddate -in $c; done'
  - text: >-
      On every server, move the controller manager and scheduler certificates and keys aside, then restart both
      containers to regenerate them.
    command: 'mkdir /root/old-probe-certificates && mv {path.pki}/kube-*/kube-*.[ck][re][ty] /root/old-probe-certificates && crictl rm -f $(crictl ps -q --name ''kube-scheduler|kube-controller-manager'')'
    risk: The controller manager and scheduler restart; running pods are not affected.
sources:
  - https://github.com/rancher/rancher/issues/41125

signatures:
  certificates.text.rancher-probes:
    component: certificates
    health: degraded
    title: Rancher is waiting for the controller manager or scheduler probe
    in: ['*']
    pattern: 'waiting for probes: kube-(?:controller-manager, kube-scheduler|controller-manager|scheduler)\s*$'

  certificates.text.probe-expired:
    component: certificates
    title: Certificate rejected as expired
    in: ['*']
    pattern: 'SSL certificate problem: certificate has expired|:1025[79]/healthz[^\n]*certificate has expired'

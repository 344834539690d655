cause: clock-skew
component: time
title: Clock skew on the node
sentence: >-
  The clock on {node} is not synchronized, and its time is outside the validity period of the node's certificates
object:
  - if: host.clock-days-ahead exists and time.now exists
    resource: clock
    actual: '{time.now}'
    sentence: The clock on {node} is {host.clock-days-ahead} days ahead, so its certificates appear expired
  - {resource: clock, actual: '{time.now}'}
messages:
  - 'x509: certificate has expired or is not yet valid: current time ... is before'
  - 'service account token is not valid yet'
  - 'prober found high clock drift'
why: >-
  Certificates, leases and etcd require synchronized clocks. A certificate issued on a node whose clock is ahead is "not
  yet valid" everywhere else.
impact: >-
  TLS connections fail with "certificate has expired or is not yet valid". kubectl may fail, and nodes may become
  NotReady or fail to join.
diagnosis: >-
  The clock is unsynchronized or more than 30 seconds off. By that clock, a certificate is not yet valid, or has expired
  while the clock is days ahead.
proof:
  all:
    - any:
        - certificate.validity is not-yet-valid
        - host.clock-days-ahead exists and (certificate.validity is expired or kubelet.client-certificate-expired is true)
    - check time.synchronized in [degraded, failed]
# Whatever else this node reports about dates is measured with the wrong clock.
settles: ['*-expired', '*-not-yet-valid']
excludedBy: check time.synchronized is healthy and certificate.validity is not-yet-valid
supports:
  - hint: seen time.log.either-end
  - moderate: seen certificates.log.expired-at-joining
  - {if: seen time.log.unsynchronized, weight: 1}
  - hint: seen time.log.not-yet-valid and seen time.log.unsynchronized
  - moderate: seen time.log.not-yet-valid within 10 minutes
  - moderate: seen time.log.behind-at-joining
  - moderate: seen time.log.behind-its-own within 10 minutes
  - strong: seen time.log.drift within 10 minutes
  - strong: check time.synchronized is failed
  - moderate: certificate.validity is not-yet-valid
contradicts:
  - strong: every certificate.validity is valid
prior: 0.3
explains: [kubelet]
decidedBy: [time.sync, certificates.served]
steps:
  - text: Check the time and NTP status, and compare with another node.
    command: date -u; timedatectl; chronyc tracking
  - text: Enable and start chrony or systemd-timesyncd.
    command: systemctl enable --now chronyd || systemctl enable --now chrony || systemctl enable --now systemd-timesyncd
    risk: >-
      A large clock jump disrupts leases, so do this off-peak. To roll back, disable the service with systemctl disable
      --now
  - text: >-
      Verify that chrony has a time source (a line starting with ^* in the chronyc sources output), then correct the
      clock.
    command: chronyc sources && chronyc makestep
    risk: The clock jumps immediately
  - text: If a certificate is still "not yet valid" after the time is corrected, renew it.
    command: kubeadm certs renew apiserver
    risk: Overwrites apiserver.crt and apiserver.key
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && while pidof kube-apiserver; do sleep 1; done; mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
sources:
  - https://chrony-project.org/faq.html
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/

facts:
  time.installed: {type: text, from: [time.sync], pattern: '^installed (?P<subject>\S+) (?P<value>loaded)$'}

signatures:
  time.log.behind-its-own:
    component: time
    title: 'The node''s certificate is not yet valid according to the node''s own clock'
    in: ['*']
    pattern: 'https://(?:127\.0\.0\.1|localhost):\d+/(?:cacerts|apis?/)[^\n]*not yet valid: current time \S+ is before'

  time.log.behind-at-joining:
    component: time
    title: 'The cluster certificate is not yet valid according to the joining node''s clock'
    in: ['*']
    pattern: '(?:\[bootstrap\]|\[discovery\]|error execution phase|identity of the API Server|cluster-info)[^\n]*not yet valid: current time \S+ is before'

  certificates.log.expired-at-joining:
    component: certificates
    title: Joining node reports the certificate as expired or not yet valid
    pattern: '(?:\[bootstrap\]|\[discovery\]|\[preflight\]|kubeadm join|error execution phase|identity of the API Server|check server version|cluster[- ]info)[^\n]*certificate has expired or is not yet valid(?:[^: ]|$| [^:])'

  time.log.either-end:
    component: time
    health: degraded
    title: Certificate is expired or not yet valid (Go before 1.15 does not report which)
    pattern: certificate has expired or is not yet valid(?:[^:]|$)

  time.log.unsynchronized:
    component: time
    health: degraded
    title: Clock is not synchronized with NTP
    in: ['*']
    pattern:
      - '(?:NTP|System clock) synchronized: no'
      - 'NTPSynchronized=no'
      - 'Leap status +: Not synchronised'
      - 'NTP service: inactive'
      - 'Clock is unsynchronized'
      - '(?:chronyd?|ntpd?|systemd-timesyncd)[^\n]*(?:inactive|failed|not running|Can''t synchronise)'
      - '506 Cannot talk to daemon'
      - '[Nn]o servers? suitable for synchronization'
      - 'systemd-time-wait-sync[^\n]*(?:timed out|[Ee]xit without|[Ff]ailed)'
      - '[Ee]xit without adjtimex synchroni[sz]ed'

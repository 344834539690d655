cause: k0s-certificate-expired
component: certificates
title: k0s certificates have expired
sentence: The k0s API server certificate on {node} has expired
object: {certificate: '{path.apiserver-cert}', actual: expired, expected: valid}
messages:
  - 'x509: certificate has expired or is not yet valid'
why: >-
  A k0s controller issues certificates only on startup, and they are valid for one year. After a year without a restart,
  all clients reject them.
impact: kubectl and cluster components fail with x509 errors when connecting to this controller.
diagnosis: The expiration date of /var/lib/k0s/pki/server.crt is in the past.
proof: certificate.validity[/var/lib/k0s/pki/server.crt] is expired
supports:
  - {if: seen certificates.log.k0s-expired within 5 minutes, weight: 4}
prior: 0.3
explains: [etcd]
decidedBy: [certificates.files, kubelet.journal]
steps:
  - text: Verify the system time and back up /var/lib/k0s/pki.
    command: date -u; cp -a /var/lib/k0s/pki /root/k0s-pki-$(date +%Y%m%d%H%M%S)
  - text: 'Restart the controllers one at a time; at most 1 of 3 can be down at once. Each reissues its certificates on startup.'
    command: systemctl restart k0scontroller
    risk: The API on this node is unavailable for a minute.
  - text: Check the new expiration date, and replace kubeconfig copies with the output of k0s kubeconfig admin.
    command: openssl x509 -noout -enddate -in /var/lib/k0s/pki/server.crt
sources:
  - https://github.com/k0sproject/k0s/issues/6351
  - https://docs.k0sproject.io/stable/troubleshooting/certificate-authorities/

signatures:
  # Go error in the k0s journal; thread 6351 itself was not read.
  certificates.log.k0s-expired:
    component: certificates
    title: k0s components reject the expired API server certificate
    in: ['*']
    pattern: '\bk0s(?:\[\d+\])?: [^\n]*:6443\b[^\n]*x509: certificate has expired or is not yet valid: current time \S+ is after (?P<until>\d[\dT:+Z-]+)'

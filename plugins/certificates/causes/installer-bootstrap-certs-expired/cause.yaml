cause: installer-bootstrap-certs-expired
component: certificates
title: Installer bootstrap certificates have expired
sentence: Installer bootstrap certificates have expired
object: {certificate: '*.ign', actual: expired, expected: valid}
messages:
  - 'GET error: Get ...:22623/config/... x509: certificate has expired or is not yet valid'
  - 'Bootstrap Ignition-Config Certificate ... expired at'
why: >-
  OpenShift Ignition configs and similar bootstrap data are valid for 24 hours. Nodes that boot later or take too long
  to bootstrap are rejected, which can look like a clock problem.
impact: Nodes cannot bootstrap or join, and the installation does not complete.
diagnosis: >-
  The error "x509: certificate has expired" is reported by Ignition or occurs in requests to api-int or port 22623.
supports:
  - strong: seen certificates.log.bootstrap-expired
prior: 0.35
explains: [etcd]
decidedBy: [certificates.served, time.sync]
steps:
  - text: Compare the certificate dates with the current time.
    command: date -u; openssl s_client -connect {your.api_int}:22623 </dev/null 2>/dev/null | openssl x509 -noout -dates
  - text: Regenerate the Ignition configs and restart the installation.
    command: openshift-install create ignition-configs --dir {your.new_directory}
    risk: Nodes provisioned with the old configs must be recreated.
  - text: If the cluster was shut down within its first 24 hours, approve the Pending CSRs.
    command: oc get csr -o name | xargs oc adm certificate approve
    risk: Check the requestor of each CSR first.
sources:
  - https://docs.openshift.com/container-platform/4.14/installing/installing_bare_metal/installing-bare-metal.html
  - https://docs.openshift.com/container-platform/4.14/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/scenario-3-expired-certs.html

signatures:
  certificates.log.bootstrap-expired:
    component: certificates
    title: Bootstrap certificate has expired
    in: ['*']
    pattern:
      - ':22623/config/[^\n]*x509: certificate has expired'
      - 'https://api-int\.[^\n]*x509: certificate has expired'
      - 'ignition\[\d+\]:[^\n]*x509: certificate has expired'
      - 'bootkube[^\n]*x509: certificate has expired'
      - 'openshift-install[^\n]*certificate has expired'
      - 'Bootstrap Ignition-Config Certificate \S+ expired at'
      - 'Ignition-Config: \d+ certificates expired'
      - 'ignition\[\d+\][^\n]*x509: certificate has expired'

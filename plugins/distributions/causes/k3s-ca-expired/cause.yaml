cause: k3s-ca-expired
component: certificates
title: k3s or RKE2 CA certificate has expired
sentence: 'A cluster CA on {node} has expired: no certificate it signed is trusted'
object: {certificate: '{subject}', actual: expired, expected: valid}
messages:
  - 'x509: certificate has expired or is not yet valid'
why: >-
  The default CAs are valid for 10 years; custom CAs have their own validity period. Neither a restart nor the
  "certificate rotate" command renews them.
impact: >-
  All TLS connections that rely on this CA fail with x509 errors, which can take down the API and leave nodes NotReady.
diagnosis: A CA certificate in server/tls is past its expiration date.
proof: 'certificate.validity[{path.data}/server/tls/*-ca.crt] is expired'
supports:
  - strong: 'certificate.validity[{path.data}/server/tls/*-ca.crt] is expired'
prior: 0.4
explains: [runtime]
decidedBy: [certificates.files]
steps:
  - text: Verify the system time and check the CA validity dates.
    command: 'date -u; openssl x509 -noout -dates -in {subject}'
  - text: >-
      Reissue the CA with the same key in a separate directory and load it with the "certificate rotate-ca" command, as
      described in the linked source. The server rejects files edited in place because they differ from the copies in
      the datastore.
sources:
  - https://docs.k3s.io/cli/certificate#certificate-authority-ca-certificates

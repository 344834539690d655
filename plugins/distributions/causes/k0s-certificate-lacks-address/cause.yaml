cause: k0s-certificate-lacks-address
component: certificates
title: Address is missing from the k0s API server certificate SANs
sentence: 'k0s on {node} gets an API server certificate that is not valid for {seen.address}'
object: {certificate: '{path.apiserver-cert}', expected: '{seen.address}'}
messages:
  - 'x509: certificate is valid for ..., not ...'
why: >-
  On every start, a controller reissues the certificate for the node's current IP addresses and those in k0s.yaml. An
  address is omitted if it is assigned after the service starts or belongs to a load balancer. The issue typically
  appears after a reboot.
impact: Components that reach the API at this address fail with x509 errors, and affected workers become NotReady.
diagnosis: 'k0s logs "x509: certificate is valid for ..., not ..." for connections to port 6443.'
supports:
  - {if: seen certificates.log.k0s-other-address within 5 minutes, weight: 4}
prior: 0.3
explains: [apiserver]
decidedBy: [certificates.files, kubelet.journal]
steps:
  - text: 'On the controller, compare the certificate SANs with the node''s IP addresses.'
    command: openssl x509 -noout -ext subjectAltName -in {path.apiserver-cert}; ip -br address
  - text: Add the missing address to spec.api.sans so that the certificate includes it no matter when k0s starts.
    command: vi {path.config}
    risk: Takes effect when the component reloads its configuration.
  - text: Restart the k0scontroller service on the affected controller.
    command: systemctl restart k0scontroller
    risk: The API on this node is unavailable for a minute.
sources:
  - https://github.com/k0sproject/k0s/issues/5124
  - https://github.com/k0sproject/k0s/blob/main/cmd/controller/certificates.go

signatures:
  # Go error in the k0s journal. The mechanism comes from the source; maintainers suspect it in thread 5124, but it is unconfirmed
  # and the log line there was not read.
  certificates.log.k0s-other-address:
    component: certificates
    title: k0s components report an address missing from the API server certificate SANs
    in: ['*']
    pattern: '\bk0s(?:\[\d+\])?: [^\n]*:6443\b[^\n]*x509: certificate is valid for [^\n]*, not (?P<address>[\w.:-]*\w)'

cause: tls-inspection-on-client
component: certificates
title: TLS inspection replaces the cluster certificate
sentence: TLS inspection replaces the cluster certificate
object: {resource: TLS proxy}
messages:
  - 'Unable to connect to the server: ... x509: certificate signed by unknown authority'
  - 'x509: ... certificate is not trusted'
why: >-
  A security agent on the workstation or a corporate proxy intercepts TLS connections and presents certificates from its
  own CA. kubectl and the runtime do not trust that CA and report "unknown authority". The cluster certificates are
  valid.
impact: kubectl commands or image pulls fail with "certificate signed by unknown authority".
diagnosis: >-
  The presented certificate was issued by a security product. Alternatively, there are certificate trust errors and the
  pasted text mentions such a product.
supports:
  - strong: seen certificates.log.inspector
  - moderate: seen certificates.text.inspector and seen certificates.log.unknown-authority
  - if: seen certificates.text.inspector and seen certificates.client.unknown-authority
    weight: 1.5
  - hint: seen certificates.client.not-trusted
  - strong: seen certificates.client.not-trusted and seen certificates.text.inspector
prior: 0.45
explains: [runtime]
decidedBy: [certificates.served, network.proxies]
steps:
  - text: Check the issuer of the certificate the client receives.
    command: openssl s_client -connect {your.api_server}:6443 </dev/null 2>/dev/null | openssl x509 -noout -issuer
  - text: Request a TLS inspection exemption for the cluster address.
  - text: To access image registries, install the corporate CA on the node and restart the runtime.
    command: cp company-ca.crt /usr/local/share/ca-certificates/ && update-ca-certificates && systemctl restart containerd
    risk: The node will trust any certificate signed by the corporate CA.
sources:
  - https://kubernetes.io/docs/tasks/tls/managing-tls-in-a-cluster/
  - https://help.zscaler.com/zia/adding-custom-certificate-application-specific-trust-store

signatures:
  certificates.client.not-trusted:
    component: certificates
    title: The client OS does not trust the presented certificate
    in: ['*']
    pattern: 'x509: "[^"]+" certificate is not (?:trusted|standards compliant)'

  certificates.log.inspector:
    component: certificates
    title: Certificate was issued by a security product
    in: ['*']
    pattern:
      - '(?i)(?:issuer|^\s*i:|signed by|CN ?=)[^\n]{0,120}{term.tls-inspector}'
      - '(?i)x509: [^\n]{0,40}(?:zscaler|netskope|fortinet|sophos|kaspersky)'

  certificates.text.inspector:
    component: certificates
    health: degraded
    title: The pasted text mentions a security product
    in: [host.units]
    pattern: '(?i)\b(?:zscaler|netskope|fortinet|fortigate|forticlient|globalprotect|umbrella|kaspersky)\b'

terms:
  tls-inspector:
    - 'zscaler'
    - 'netskope'
    - 'forti(?:net|gate)'
    - 'palo ?alto'
    - 'blue ?coat'
    - 'sophos'
    - 'kaspersky'
    - 'avast'
    - 'bitdefender'
    - '\beset\b'
    - 'umbrella'
    - 'forcepoint'
    - 'mcafee'
    - 'trellix'
    - 'check ?point'
    - 'cloudflare (?:for teams|gateway|zero)'
    - 'untangle'
    - 'barracuda'
    - 'mitmproxy'
    - 'charles proxy'
    - 'fiddler'
    - 'ssl[ -]?inspect'
    - 'web ?shield'

cause: calico-typha-certificate-rejected
component: cni
title: 'Certificate verification fails between Typha and calico-node'
sentence: 'Typha and calico-node cannot connect because a certificate is rejected'
object: {certificate: 'typha-certs, node-certs', actual: invalid, expected: valid}
messages:
  - 'Failed to connect to typha endpoint ... x509: certificate signed by unknown authority'
why: >-
  Each side verifies the CA, validity period, and name of the other certificate. A pod that started before a CA change
  can still use the old files.
impact: 'calico-node is not Ready and receives no route or policy updates.'
diagnosis: 'Typha or its client logs a certificate error for their connection.'
excludedBy: cni.program-count exists and not seen cni.calico.typha-certificate within 5 minutes
supports:
  - strong: seen cni.calico.typha-certificate
prior: 0.3
explains: [calico-node, cni]
decidedBy: [cni.agent-log]
steps:
  - text: 'Compare the issuers and validity periods, and check the node clocks.'
    command: 'for s in typha-certs node-certs; do kubectl -n calico-system get secret $s -o ''jsonpath={.data.tls\.crt}'' | base64 -d | openssl x509 -noout -subject -issuer -dates; done'
  - text: 'Replace any invalid certificate, then restart Typha and calico-node.'
sources:
  - https://docs.tigera.io/calico/latest/network-policy/comms/crypto-auth

signatures:
  cni.calico.typha-certificate:
    component: cni
    title: 'Certificate verification fails between Typha and calico-node'
    pattern: 'Failed to connect to [Tt]ypha[^"]*(?:x509: |tls: (?:bad|expired|unknown) certificate|certificate does not have required)|sync_(?:server|client)\.go \d+: Failed to read from (?:client|server).*(?:x509: |tls: (?:bad|expired|unknown) certificate|certificate does not have required)'

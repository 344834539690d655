cause: k3s-load-balancer-terminates-tls
component: kubelet
title: Load balancer or proxy terminates TLS in front of the k3s or RKE2 server
sentence: '{node} connects to the server address but gets a certificate that does not belong to the cluster'
object: {resource: load balancer}
messages:
  - 'CA cert validation failed'
  - 'x509: cannot validate certificate for 127.0.0.1 because it doesn''t contain any IP SANs'
why: >-
  The node fetched the cluster CA, but the same address presents a certificate that is not signed by it or lacks the
  standard server SANs. A load balancer or proxy terminates TLS; it must use TCP passthrough.
impact: The node fails with x509 errors and cannot join or reconnect through this address.
diagnosis: >-
  The log shows that the certificate at the server address is not signed by the cluster CA or lacks the standard server
  SANs.
supports:
  - {if: seen kubelet.log.k3s-foreign-front within 2 minutes, weight: 4}
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check the issuer of the certificate at the server address (port 9345 for RKE2).
    command: 'openssl s_client -connect {your.server}:6443 </dev/null | openssl x509 -noout -subject -issuer'
  - text: >-
      Configure the load balancer for TCP (layer 4) passthrough to the servers of a single cluster, and add the load balancer hostname to tls-san on
      the servers.
sources:
  - https://docs.k3s.io/datastore/cluster-loadbalancer
  - https://docs.rke2.io/install/ha

signatures:
  kubelet.log.k3s-foreign-front:
    component: kubelet
    title: Load balancer or proxy terminates TLS in front of the k3s or RKE2 server
    in: ['*']
    pattern: 'CA cert validation failed: [^\n]*127\.0\.0\.1:\d+/cacerts[^\n]*x509: (?:cannot validate certificate for 127\.0\.0\.1|certificate signed by unknown authority)'

checks:
  certificates.admin-conf:
    component: certificates
    title: Admin certificate (admin.conf)
    outcomes:
      - if: {fact: certificate.validity, subject: '{path.admin-kubeconfig} (client)', is: expired}
        failed: >-
          The certificate in admin.conf expired on {certificate.not-after}: the API server rejects kubectl on this node
      - if: {fact: certificate.validity, subject: '{path.admin-kubeconfig} (client)', is: not-yet-valid}
        failed: >-
          The certificate in admin.conf is not valid before {certificate.not-before}: the API server rejects kubectl on
          this node
      - if: {fact: certificate.signer, subject: '{path.admin-kubeconfig} (client)', is: foreign}
        failed: >-
          The certificate in admin.conf is not signed by {certificate.expected-signer}: the API server rejects kubectl
          on this node
      - if:
          all:
            - fact: certificate.usage
              subject: '{path.admin-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.usage
                subject: '{path.admin-kubeconfig} (client)'
                is: client
        failed: >-
          The certificate in admin.conf lacks the clientAuth extended key usage: the API server rejects kubectl on this
          node
      - if:
          all:
            - fact: certificate.subject
              subject: '{path.admin-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.subject
                subject: '{path.admin-kubeconfig} (client)'
                matches: O=(?:system:masters|kubeadm:cluster-admins)
        degraded: >-
          The certificate in admin.conf has the unexpected subject {certificate.subject}: the API server rejects kubectl
          on this node
      - if: {fact: certificate.days-left, subject: '{path.admin-kubeconfig} (client)', below: 21}
        degraded: >-
          The certificate in admin.conf expires on {certificate.not-after}; after that, the API server will reject
          kubectl on this node
      - if: {fact: certificate.validity, subject: '{path.admin-kubeconfig} (client)', is: valid}
        healthy: The admin.conf certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The admin.conf certificate is not on this node or could not be read'}

  certificates.already-valid:
    component: certificates
    title: Certificate start dates
    outcomes:
      - {if: certificate.validity is not-yet-valid, failed: '{subject} is not valid before {certificate.not-before}'}
    otherwise: {healthy: No certificate has a start date in the future}

  certificates.apiserver:
    component: certificates
    title: API server certificate (apiserver)
    outcomes:
      - if: certificate.validity[{path.apiserver-cert}] is expired
        failed: 'apiserver.crt expired on {certificate.not-after}: clients cannot connect to the API server'
      - if: certificate.validity[{path.apiserver-cert}] is not-yet-valid
        failed: 'apiserver.crt is not valid before {certificate.not-before}: clients cannot connect to the API server'
      - if: certificate.signer[{path.apiserver-cert}] is foreign
        failed: 'apiserver.crt is not signed by {certificate.expected-signer}: clients cannot connect to the API server'
      - if:
          all:
            - certificate.usage[{path.apiserver-cert}] exists
            - not certificate.usage[{path.apiserver-cert}] is server
        failed: 'apiserver.crt lacks the serverAuth extended key usage: clients cannot connect to the API server'
      - if: certificate.days-left[{path.apiserver-cert}] below 21
        degraded: >-
          apiserver.crt expires on {certificate.not-after}; after that, clients will fail to connect to the API server
      - if: certificate.validity[{path.apiserver-cert}] is valid
        healthy: The apiserver certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The apiserver certificate is not on this node or could not be read'}

  certificates.apiserver-etcd-client:
    component: certificates
    title: API server client certificate for etcd (apiserver-etcd-client)
    outcomes:
      - if: certificate.validity[{path.apiserver-etcd-client-cert}] is expired
        failed: 'apiserver-etcd-client.crt expired on {certificate.not-after}: etcd rejects API server connections'
      - if: certificate.validity[{path.apiserver-etcd-client-cert}] is not-yet-valid
        failed: >-
          apiserver-etcd-client.crt is not valid before {certificate.not-before}: etcd rejects API server connections
      - if: certificate.signer[{path.apiserver-etcd-client-cert}] is foreign
        failed: >-
          apiserver-etcd-client.crt is not signed by {certificate.expected-signer}: etcd rejects API server connections
      - if:
          all:
            - certificate.usage[{path.apiserver-etcd-client-cert}] exists
            - not certificate.usage[{path.apiserver-etcd-client-cert}] is client
        failed: 'apiserver-etcd-client.crt lacks the clientAuth extended key usage: etcd rejects API server connections'
      - if: certificate.days-left[{path.apiserver-etcd-client-cert}] below 21
        degraded: >-
          apiserver-etcd-client.crt expires on {certificate.not-after}; after that, etcd will reject API server
          connections
      - if: certificate.validity[{path.apiserver-etcd-client-cert}] is valid
        healthy: The apiserver-etcd-client certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The apiserver-etcd-client certificate is not on this node or could not be read'}

  certificates.apiserver-kubelet-client:
    component: certificates
    title: API server client certificate for kubelets (apiserver-kubelet-client)
    outcomes:
      - if: certificate.validity[{path.apiserver-kubelet-client-cert}] is expired
        failed: >-
          apiserver-kubelet-client.crt expired on {certificate.not-after}: kubelets reject kubectl logs, exec, and
          port-forward requests
      - if: certificate.validity[{path.apiserver-kubelet-client-cert}] is not-yet-valid
        failed: >-
          apiserver-kubelet-client.crt is not valid before {certificate.not-before}: kubelets reject kubectl logs, exec,
          and port-forward requests
      - if: certificate.signer[{path.apiserver-kubelet-client-cert}] is foreign
        failed: >-
          apiserver-kubelet-client.crt is not signed by {certificate.expected-signer}: kubelets reject kubectl logs,
          exec, and port-forward requests
      - if:
          all:
            - certificate.usage[{path.apiserver-kubelet-client-cert}] exists
            - not certificate.usage[{path.apiserver-kubelet-client-cert}] is client
        failed: >-
          apiserver-kubelet-client.crt lacks the clientAuth extended key usage: kubelets reject kubectl logs, exec, and
          port-forward requests
      - if: certificate.days-left[{path.apiserver-kubelet-client-cert}] below 21
        degraded: >-
          apiserver-kubelet-client.crt expires on {certificate.not-after}; after that, kubelets will reject kubectl
          logs, exec, and port-forward requests
      - if: certificate.validity[{path.apiserver-kubelet-client-cert}] is valid
        healthy: The apiserver-kubelet-client certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The apiserver-kubelet-client certificate is not on this node or could not be read'}

  certificates.ca:
    component: certificates
    title: Cluster CA (ca)
    outcomes:
      - if: certificate.validity[{path.ca-cert}] is expired
        failed: 'ca.crt expired on {certificate.not-after}: TLS verification fails across the cluster'
      - if: certificate.is-ca[{path.ca-cert}] is false
        failed: 'ca.crt is not a CA certificate: TLS verification fails across the cluster'
      - if: certificate.key-match[{path.ca-cert}] is false
        failed: 'The CA key does not match ca.crt: certificates signed with this key are not trusted'
      - if: certificate.days-left[{path.ca-cert}] below 180
        degraded: 'ca.crt expires on {certificate.not-after}: plan a CA rotation'
      - if: certificate.validity[{path.ca-cert}] is valid
        healthy: The cluster CA certificate (ca) is valid until {certificate.not-after}
    otherwise: {unknown: 'The cluster CA certificate (ca) is not on this node or could not be read'}

  certificates.controller-manager-conf:
    component: certificates
    title: Controller manager certificate (controller-manager.conf)
    outcomes:
      - if: {fact: certificate.validity, subject: '{path.controller-manager-kubeconfig} (client)', is: expired}
        failed: >-
          The certificate in controller-manager.conf expired on {certificate.not-after}: the API server rejects
          kube-controller-manager
      - if: {fact: certificate.validity, subject: '{path.controller-manager-kubeconfig} (client)', is: not-yet-valid}
        failed: >-
          The certificate in controller-manager.conf is not valid before {certificate.not-before}: the API server
          rejects kube-controller-manager
      - if: {fact: certificate.signer, subject: '{path.controller-manager-kubeconfig} (client)', is: foreign}
        failed: >-
          The certificate in controller-manager.conf is not signed by {certificate.expected-signer}: the API server
          rejects kube-controller-manager
      - if:
          all:
            - fact: certificate.usage
              subject: '{path.controller-manager-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.usage
                subject: '{path.controller-manager-kubeconfig} (client)'
                is: client
        failed: >-
          The certificate in controller-manager.conf lacks the clientAuth extended key usage: the API server rejects
          kube-controller-manager
      - if:
          all:
            - fact: certificate.subject
              subject: '{path.controller-manager-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.subject
                subject: '{path.controller-manager-kubeconfig} (client)'
                matches: CN=system:kube-controller-manager
        degraded: >-
          The certificate in controller-manager.conf has the unexpected subject {certificate.subject}: the API server
          rejects kube-controller-manager
      - if: {fact: certificate.days-left, subject: '{path.controller-manager-kubeconfig} (client)', below: 21}
        degraded: >-
          The certificate in controller-manager.conf expires on {certificate.not-after}; after that, the API server will
          reject kube-controller-manager
      - if: {fact: certificate.validity, subject: '{path.controller-manager-kubeconfig} (client)', is: valid}
        healthy: The controller-manager.conf certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The controller-manager.conf certificate is not on this node or could not be read'}

  certificates.etcd-ca:
    component: certificates
    title: etcd CA (etcd-ca)
    outcomes:
      - if: certificate.validity[{path.etcd-ca-cert}] is expired
        failed: 'etcd/ca.crt expired on {certificate.not-after}: TLS between the API server and etcd fails'
      - if: certificate.is-ca[{path.etcd-ca-cert}] is false
        failed: 'etcd/ca.crt is not a CA certificate: TLS between the API server and etcd fails'
      - if: certificate.key-match[{path.etcd-ca-cert}] is false
        failed: 'The CA key does not match etcd/ca.crt: certificates signed with this key are not trusted'
      - if: certificate.days-left[{path.etcd-ca-cert}] below 180
        degraded: 'etcd/ca.crt expires on {certificate.not-after}: plan a CA rotation'
      - if: certificate.validity[{path.etcd-ca-cert}] is valid
        healthy: The etcd-ca certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The etcd-ca certificate is not on this node or could not be read'}

  certificates.etcd-healthcheck-client:
    component: certificates
    title: etcd health check certificate (etcd-healthcheck-client)
    outcomes:
      - if: certificate.validity[{path.etcd-client-cert}] is expired
        failed: >-
          etcd/healthcheck-client.crt expired on {certificate.not-after}: etcdctl fails, as do etcd probes in older kubeadm clusters
      - if: certificate.validity[{path.etcd-client-cert}] is not-yet-valid
        failed: >-
          etcd/healthcheck-client.crt is not valid before {certificate.not-before}: etcdctl fails, as do etcd probes in older kubeadm clusters
      - if: certificate.signer[{path.etcd-client-cert}] is foreign
        failed: >-
          etcd/healthcheck-client.crt is not signed by {certificate.expected-signer}: etcdctl fails, as do etcd probes in older kubeadm clusters
      - if:
          all:
            - certificate.usage[{path.etcd-client-cert}] exists
            - not certificate.usage[{path.etcd-client-cert}] is client
        failed: >-
          etcd/healthcheck-client.crt lacks the clientAuth extended key usage: etcdctl fails, as do etcd probes in older kubeadm clusters
      - if: certificate.days-left[{path.etcd-client-cert}] below 21
        degraded: >-
          etcd/healthcheck-client.crt expires on {certificate.not-after}; after that, etcdctl will fail, as will etcd probes in older kubeadm clusters
      - if: certificate.validity[{path.etcd-client-cert}] is valid
        healthy: The etcd-healthcheck-client certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The etcd-healthcheck-client certificate is not on this node or could not be read'}

  certificates.etcd-names:
    component: certificates
    title: etcd certificate SANs
    outcomes:
      - if: certificates.wanted-name[etcd-loopback] is missing
        failed: etcd/server.crt has no SAN for 127.0.0.1, which the local API server connects to
      - if: certificates.wanted-name[etcd-peer-address] is missing
        failed: etcd/peer.crt has no SAN for this member's advertised peer address
      - {if: 'certificates.wanted-name[etcd-*] is named', healthy: 'The etcd SANs include 127.0.0.1 and the peer address'}
    otherwise: {unknown: 'etcd is not present on this node'}

  certificates.etcd-peer:
    component: certificates
    title: etcd peer certificate (etcd-peer)
    outcomes:
      - if: certificate.validity[{path.etcd-peer-cert}] is expired
        failed: 'etcd/peer.crt expired on {certificate.not-after}: etcd peer connections fail'
      - if: certificate.validity[{path.etcd-peer-cert}] is not-yet-valid
        failed: 'etcd/peer.crt is not valid before {certificate.not-before}: etcd peer connections fail'
      - if: certificate.signer[{path.etcd-peer-cert}] is foreign
        failed: 'etcd/peer.crt is not signed by {certificate.expected-signer}: etcd peer connections fail'
      - if:
          all:
            - certificate.usage[{path.etcd-peer-cert}] exists
            - not certificate.usage[{path.etcd-peer-cert}] is server
        failed: 'etcd/peer.crt lacks the serverAuth extended key usage: etcd peer connections fail'
      - if:
          all:
            - certificate.usage[{path.etcd-peer-cert}] exists
            - not certificate.usage[{path.etcd-peer-cert}] is client
        failed: 'etcd/peer.crt lacks the clientAuth extended key usage: etcd peer connections fail'
      - if: certificate.days-left[{path.etcd-peer-cert}] below 21
        degraded: etcd/peer.crt expires on {certificate.not-after}; after that, etcd peer connections will fail
      - if: certificate.validity[{path.etcd-peer-cert}] is valid
        healthy: The etcd-peer certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The etcd-peer certificate is not on this node or could not be read'}

  certificates.etcd-server:
    component: certificates
    title: etcd serving certificate (etcd-server)
    outcomes:
      - if: certificate.validity[{path.etcd-server-cert}] is expired
        failed: 'etcd/server.crt expired on {certificate.not-after}: the API server cannot connect to etcd'
      - if: certificate.validity[{path.etcd-server-cert}] is not-yet-valid
        failed: 'etcd/server.crt is not valid before {certificate.not-before}: the API server cannot connect to etcd'
      - if: certificate.signer[{path.etcd-server-cert}] is foreign
        failed: 'etcd/server.crt is not signed by {certificate.expected-signer}: the API server cannot connect to etcd'
      - if:
          all:
            - certificate.usage[{path.etcd-server-cert}] exists
            - not certificate.usage[{path.etcd-server-cert}] is server
        failed: 'etcd/server.crt lacks the serverAuth extended key usage: the API server cannot connect to etcd'
      - if: certificate.days-left[{path.etcd-server-cert}] below 21
        degraded: >-
          etcd/server.crt expires on {certificate.not-after}; after that, the API server will fail to connect to etcd
      - if: certificate.validity[{path.etcd-server-cert}] is valid
        healthy: The etcd-server certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The etcd-server certificate is not on this node or could not be read'}

  certificates.expire-soon:
    component: certificates
    title: Certificates expiring soon
    outcomes:
      - if:
          any:
            - certificate.days-left[{path.kubernetes}/*] below 21
            - certificate.days-left[served:6443] below 21
            - certificate.days-left[served:2379] below 21
            - certificate.days-left[*/server/tls/serving-kube-apiserver.crt] below 21
            - certificate.days-left[*/agent/client-kubelet.crt] below 21
            - all:
                - certificate.days-left[{path.kubelet-client-cert}] below 21
                - certificate.not-before[{path.kubelet-client-cert}] below now-189d
        degraded: '{subject} expires in {certificate.days-left} days'
    otherwise: {healthy: 'No certificate expires within three weeks'}

  certificates.front-proxy-ca:
    component: certificates
    title: Front proxy CA (front-proxy-ca)
    outcomes:
      - if: certificate.validity[{path.front-proxy-ca-cert}] is expired
        failed: >-
          front-proxy-ca.crt expired on {certificate.not-after}: aggregated APIs reject requests from the API server
      - if: certificate.is-ca[{path.front-proxy-ca-cert}] is false
        failed: 'front-proxy-ca.crt is not a CA certificate: aggregated APIs reject requests from the API server'
      - if: certificate.key-match[{path.front-proxy-ca-cert}] is false
        failed: 'The CA key does not match front-proxy-ca.crt: certificates signed with this key are not trusted'
      - if: certificate.days-left[{path.front-proxy-ca-cert}] below 180
        degraded: 'front-proxy-ca.crt expires on {certificate.not-after}: plan a CA rotation'
      - if: certificate.validity[{path.front-proxy-ca-cert}] is valid
        healthy: The front-proxy-ca certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The front-proxy-ca certificate is not on this node or could not be read'}

  certificates.front-proxy-client:
    component: certificates
    title: Front proxy client certificate (front-proxy-client)
    outcomes:
      - if: certificate.validity[{path.front-proxy-client-cert}] is expired
        failed: >-
          front-proxy-client.crt expired on {certificate.not-after}: aggregated APIs such as the metrics API reject
          requests from the API server
      - if: certificate.validity[{path.front-proxy-client-cert}] is not-yet-valid
        failed: >-
          front-proxy-client.crt is not valid before {certificate.not-before}: aggregated APIs such as the metrics API
          reject requests from the API server
      - if: certificate.signer[{path.front-proxy-client-cert}] is foreign
        failed: >-
          front-proxy-client.crt is not signed by {certificate.expected-signer}: aggregated APIs such as the metrics API
          reject requests from the API server
      - if:
          all:
            - certificate.usage[{path.front-proxy-client-cert}] exists
            - not certificate.usage[{path.front-proxy-client-cert}] is client
        failed: >-
          front-proxy-client.crt lacks the clientAuth extended key usage: aggregated APIs such as the metrics API reject
          requests from the API server
      - if: certificate.days-left[{path.front-proxy-client-cert}] below 21
        degraded: >-
          front-proxy-client.crt expires on {certificate.not-after}; after that, aggregated APIs such as the metrics API
          will reject requests from the API server
      - if: certificate.validity[{path.front-proxy-client-cert}] is valid
        healthy: The front-proxy-client certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The front-proxy-client certificate is not on this node or could not be read'}

  certificates.kubelet-client:
    component: certificates
    title: kubelet client certificate (kubelet-client-current.pem)
    outcomes:
      - if: certificate.validity[{path.kubelet-client-cert}] is expired
        failed: 'The kubelet client certificate expired on {certificate.not-after}: the API server rejects the kubelet'
      - if: certificate.validity[{path.kubelet-client-cert}] is not-yet-valid
        failed: >-
          The kubelet client certificate is not valid before {certificate.not-before}: the API server rejects the
          kubelet
      - if: certificate.signer[{path.kubelet-client-cert}] is foreign
        failed: >-
          The kubelet client certificate is not signed by {certificate.expected-signer}: the API server rejects the
          kubelet
      - if:
          all:
            - certificate.usage[{path.kubelet-client-cert}] exists
            - not certificate.usage[{path.kubelet-client-cert}] is client
        failed: >-
          The kubelet client certificate lacks the clientAuth extended key usage: the API server rejects the kubelet
      - if:
          all:
            - certificate.subject[{path.kubelet-client-cert}] exists
            - not: 'certificate.subject[{path.kubelet-client-cert}] matches "O=system:nodes\b.*CN=system:node:|CN=system:node:.*O=system:nodes\b"'
        degraded: >-
          The kubelet client certificate has the unexpected subject {certificate.subject}: the API server rejects the
          kubelet
      - if:
          all:
            - certificate.days-left[{path.kubelet-client-cert}] below 21
            - certificate.not-before[{path.kubelet-client-cert}] below now-189d
        degraded: >-
          The kubelet client certificate expires on {certificate.not-after}; after that, the API server will reject the
          kubelet
      - if: certificate.validity[{path.kubelet-client-cert}] is valid
        healthy: The kubelet-client-current.pem certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The kubelet-client-current.pem certificate is not on this node or could not be read'}

  certificates.kubelet-server:
    component: certificates
    title: kubelet serving certificate (port 10250)
    outcomes:
      - if: certificate.validity[served:10250] is expired
        degraded: 'The certificate on port 10250 expired on {certificate.not-after}: metrics and log requests may fail'
      - if: certificate.usage[served:10250] exists and not certificate.usage[served:10250] is server
        failed: The certificate on port 10250 lacks the serverAuth extended key usage
      - if: certificate.days-left[served:10250] below 7
        degraded: The certificate on port 10250 expires on {certificate.not-after}
      - if: certificate.validity[served:10250] is valid
        healthy: The certificate on port 10250 is valid until {certificate.not-after}
    otherwise: {unknown: 'No certificate was received from port 10250'}

  certificates.not-expired:
    component: certificates
    title: Certificate expiration
    showsHealth: true
    outcomes:
      - {if: certificate.validity is expired, failed: '{subject} expired on {certificate.not-after}'}
      - if: every certificate.validity in [valid, not-yet-valid]
        healthy: None of the checked certificates has expired
    otherwise: {unknown: 'No certificates could be read'}

  certificates.one-ca:
    component: certificates
    title: Cluster CA across nodes
    outcomes:
      - if: certificate.sha256[{path.ca-cert}] differs from certificate.sha256 of another node
        failed: 'ca.crt differs between this node and {other.node}: one of the files is from another cluster'
      - if: certificate.sha256[{path.ca-cert}] same as certificate.sha256 of another node
        healthy: ca.crt matches across nodes
    otherwise: {unknown: 'Not enough data to compare the cluster CA across nodes'}

  certificates.one-etcd-ca:
    component: certificates
    title: etcd CA across members
    outcomes:
      - if: certificate.sha256[{path.etcd-ca-cert}] differs from certificate.sha256 of another node
        failed: etcd/ca.crt differs from the one on {other.node}
      - if: certificate.sha256[{path.etcd-ca-cert}] same as certificate.sha256 of another node
        healthy: etcd/ca.crt matches across nodes
    otherwise: {unknown: 'Not enough data to compare the etcd CA across members'}

  certificates.one-service-account-key:
    component: certificates
    title: Token signing key across API servers
    outcomes:
      - if: certificates.service-account-key-sha256 differs from certificates.service-account-key-sha256 of another node
        failed: 'sa.key differs from the one on {other.node}: the API servers reject each other''s tokens'
      - if: certificates.service-account-key-sha256 same as certificates.service-account-key-sha256 of another node
        healthy: sa.key matches across nodes
    otherwise: {unknown: 'Not enough data to compare the token signing key across API servers'}

  certificates.scheduler-conf:
    component: certificates
    title: Scheduler certificate (scheduler.conf)
    outcomes:
      - if: {fact: certificate.validity, subject: '{path.scheduler-kubeconfig} (client)', is: expired}
        failed: >-
          The certificate in scheduler.conf expired on {certificate.not-after}: the API server rejects kube-scheduler
      - if: {fact: certificate.validity, subject: '{path.scheduler-kubeconfig} (client)', is: not-yet-valid}
        failed: >-
          The certificate in scheduler.conf is not valid before {certificate.not-before}: the API server rejects
          kube-scheduler
      - if: {fact: certificate.signer, subject: '{path.scheduler-kubeconfig} (client)', is: foreign}
        failed: >-
          The certificate in scheduler.conf is not signed by {certificate.expected-signer}: the API server rejects
          kube-scheduler
      - if:
          all:
            - fact: certificate.usage
              subject: '{path.scheduler-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.usage
                subject: '{path.scheduler-kubeconfig} (client)'
                is: client
        failed: >-
          The certificate in scheduler.conf lacks the clientAuth extended key usage: the API server rejects
          kube-scheduler
      - if:
          all:
            - fact: certificate.subject
              subject: '{path.scheduler-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.subject
                subject: '{path.scheduler-kubeconfig} (client)'
                matches: CN=system:kube-scheduler
        degraded: >-
          The certificate in scheduler.conf has the unexpected subject {certificate.subject}: the API server rejects
          kube-scheduler
      - if: {fact: certificate.days-left, subject: '{path.scheduler-kubeconfig} (client)', below: 21}
        degraded: >-
          The certificate in scheduler.conf expires on {certificate.not-after}; after that, the API server will reject
          kube-scheduler
      - if: {fact: certificate.validity, subject: '{path.scheduler-kubeconfig} (client)', is: valid}
        healthy: The scheduler.conf certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The scheduler.conf certificate is not on this node or could not be read'}

  certificates.service-account-keys:
    component: certificates
    title: Service account key pair
    outcomes:
      - if: certificates.service-account-pair is differs
        failed: 'sa.pub does not match sa.key: all service account tokens are rejected'
    otherwise: {healthy: 'sa.pub matches sa.key'}

  certificates.service-address:
    component: certificates
    title: kubernetes Service IP in API server SANs
    outcomes:
      - if: certificates.wanted-name[service-address] is missing
        failed: >-
          apiserver.crt has no SAN for the first IP address of the Service CIDR: pods that connect to that address
          reject the certificate
      - if: certificates.wanted-name[service-address] is named
        healthy: The SANs include the first IP address of the Service CIDR
    otherwise: {unknown: 'No data on the Service CIDR or the API server certificate'}

  certificates.service-names:
    component: certificates
    title: In-cluster DNS names in API server SANs
    outcomes:
      - if:
          any:
            - all:
                - certificate.names[{path.apiserver-cert}] exists
                - not certificate.names[{path.apiserver-cert}] is kubernetes
            - all:
                - certificate.names[{path.apiserver-cert}] exists
                - not certificate.names[{path.apiserver-cert}] is kubernetes.default
            - all:
                - certificate.names[{path.apiserver-cert}] exists
                - not certificate.names[{path.apiserver-cert}] is kubernetes.default.svc
        degraded: >-
          apiserver.crt is missing SANs for kubernetes.default.svc or its short forms: in-cluster clients reject the
          certificate
      - if: certificate.names[{path.apiserver-cert}] exists
        healthy: The SANs include kubernetes, kubernetes.default, and kubernetes.default.svc
    otherwise: {unknown: 'apiserver.crt was not read'}

  certificates.signers:
    component: certificates
    title: Certificate issuers
    showsHealth: true
    outcomes:
      - {if: certificate.signer is foreign, failed: '{subject} is not signed by {certificate.expected-signer}'}
    otherwise: {healthy: 'All certificates are signed by the CA on disk'}

  certificates.super-admin-conf:
    component: certificates
    title: Emergency access certificate (super-admin.conf)
    outcomes:
      - if: {fact: certificate.validity, subject: '{path.super-admin-kubeconfig} (client)', is: expired}
        failed: >-
          The certificate in super-admin.conf expired on {certificate.not-after}: emergency access that bypasses RBAC is
          unavailable
      - if: {fact: certificate.validity, subject: '{path.super-admin-kubeconfig} (client)', is: not-yet-valid}
        failed: >-
          The certificate in super-admin.conf is not valid before {certificate.not-before}: emergency access that
          bypasses RBAC is unavailable
      - if: {fact: certificate.signer, subject: '{path.super-admin-kubeconfig} (client)', is: foreign}
        failed: >-
          The certificate in super-admin.conf is not signed by {certificate.expected-signer}: emergency access that
          bypasses RBAC is unavailable
      - if:
          all:
            - fact: certificate.usage
              subject: '{path.super-admin-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.usage
                subject: '{path.super-admin-kubeconfig} (client)'
                is: client
        failed: >-
          The certificate in super-admin.conf lacks the clientAuth extended key usage: emergency access that bypasses
          RBAC is unavailable
      - if:
          all:
            - fact: certificate.subject
              subject: '{path.super-admin-kubeconfig} (client)'
              exists: true
            - not:
                fact: certificate.subject
                subject: '{path.super-admin-kubeconfig} (client)'
                matches: O=system:masters
        degraded: >-
          The certificate in super-admin.conf has the unexpected subject {certificate.subject}: emergency access that
          bypasses RBAC is unavailable
      - if: {fact: certificate.days-left, subject: '{path.super-admin-kubeconfig} (client)', below: 21}
        degraded: >-
          The certificate in super-admin.conf expires on {certificate.not-after}; after that, emergency access that
          bypasses RBAC will be unavailable
      - if: {fact: certificate.validity, subject: '{path.super-admin-kubeconfig} (client)', is: valid}
        healthy: The super-admin.conf certificate is valid until {certificate.not-after}
    otherwise: {unknown: 'The super-admin.conf certificate is not on this node or could not be read'}

facts:
  certificate.days-left: {type: int, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.expected-signer: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.is-ca: {type: bool, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.issuer: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.key-match: {type: bool, from: [certificates.files]}
  certificate.names: {type: list, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.names-complete: {type: bool, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.not-after:
    type: moment
    from: [certificates.files, certificates.kubeconfigs, certificates.served]
    timeline: none
  certificate.not-before:
    type: moment
    from: [certificates.files, certificates.kubeconfigs, certificates.served]
    timeline: none
  certificate.sha256: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.signer: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.subject: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.usage: {type: list, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificate.validity: {type: text, from: [certificates.files, certificates.kubeconfigs, certificates.served]}
  certificates.expired-file: {type: text, from: [certificates.files], pattern: '^expired (?P<subject>/\S+) notAfter=(?P<value>.+)', section: expired}
  certificates.key-file:
    type: text
    from: [certificates.files]
    pattern: '^(?P<value>public|paired) (?P<subject>/\S+) '
    section: public-keys
  certificates.service-account-key-sha256: {type: text, from: [certificates.files]}
  certificates.service-account-pair: {type: text, from: [certificates.files]}
  certificates.wanted-name: {type: text, from: [certificates.files, certificates.kubeconfigs]}

probes:
  certificates.files:
    component: certificates
    suggest: false
    writer: root
    title: Certificates on disk and whether their keys match
    ask: for c in {path.pki}/*.crt {path.etcd-pki}/*.crt; do openssl x509 -in "$c" -noout -subject -issuer -dates -ext subjectAltName; done
    run: !file files.sh
    seconds: 8
    kilobytes: 512
    privilege: root
    recognize: ^-----BEGIN CERTIFICATE-----$

commands:
  certificate-context:
    run: !file certificate-context.sh

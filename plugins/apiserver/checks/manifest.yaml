checks:
  apiserver.admission:
    component: apiserver
    title: Admission plugins
    stops: true
    outcomes:
      - if:
          any:
            - all:
                - apiserver.image-minor at least 25
                - apiserver.flag-enable-admission-plugins contains PodSecurityPolicy
            - all:
                - apiserver.image-minor at least 30
                - apiserver.flag-enable-admission-plugins contains SecurityContextDeny
        failed: >-
          Kubernetes 1.{apiserver.image-minor} no longer supports one of these plugins:
          {apiserver.flag-enable-admission-plugins}
      - if:
          all:
            - apiserver.flag-enable-admission-plugins exists
            - not apiserver.flag-enable-admission-plugins contains NodeRestriction
        degraded: >-
          NodeRestriction is missing from {apiserver.flag-enable-admission-plugins}: a kubelet can modify any Node object
      - if: apiserver.flag-enable-admission-plugins exists
        healthy: 'Enabled admission plugins: {apiserver.flag-enable-admission-plugins}'
      - {if: apiserver.image exists, healthy: 'Only the default admission plugins are enabled'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.aggregation:
    component: apiserver
    title: API aggregation layer
    outcomes:
      - if:
          all:
            - apiserver.image exists
            - any:
                - apiserver.flag-requestheader-client-ca-file does not exist
                - apiserver.flag-proxy-client-cert-file does not exist
        degraded: >-
          --requestheader-client-ca-file or --proxy-client-cert-file is missing: the metrics API and other aggregated
          APIs reject requests from the API server
      - {if: apiserver.flag-proxy-client-cert-file exists, healthy: 'The proxy client certificate and requestheader CA are set'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.anonymous-probe:
    component: apiserver
    title: Anonymous access for kubelet probes
    outcomes:
      - if: apiserver.flag-anonymous-auth is "false" and apiserver.probe-kind is httpGet
        degraded: '--anonymous-auth=false is set, but kubelet probes are anonymous: the API server keeps restarting'
      - {if: apiserver.image exists, healthy: '--anonymous-auth does not block kubelet probes'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.authorization:
    component: apiserver
    title: Authorization mode
    outcomes:
      - if:
          all:
            - apiserver.flag-authorization-mode exists
            - not apiserver.flag-authorization-mode matches \bNode\b
            - not apiserver.flag-authorization-mode contains AlwaysAllow
        failed: >-
          --authorization-mode={apiserver.flag-authorization-mode} does not include Node: kubelets are denied access
      - if:
          all:
            - apiserver.flag-authorization-mode exists
            - not apiserver.flag-authorization-mode matches \bRBAC\b
            - not apiserver.flag-authorization-mode contains AlwaysAllow
        failed: >-
          --authorization-mode={apiserver.flag-authorization-mode} does not include RBAC: controllers and agents are
          denied access
      - if: apiserver.flag-authorization-mode contains AlwaysAllow
        degraded: --authorization-mode={apiserver.flag-authorization-mode} allows all requests
      - if: apiserver.flag-authorization-mode exists or apiserver.flag-authorization-config exists
        healthy: Authorization uses Node and RBAC, or a configuration file
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.bind-address:
    component: apiserver
    title: API server bind address
    outcomes:
      - if: apiserver.flag-bind-address matches "^(?:127\.|::1$|localhost$)"
        failed: >-
          The API server listens only on {apiserver.flag-bind-address} and is unreachable from other nodes and pods
      - if:
          all:
            - apiserver.flag-bind-address matches ^\d
            - apiserver.flag-bind-address is not 0.0.0.0
            - apiserver.flag-bind-address differs from apiserver.flag-advertise-address
        degraded: >-
          The API server listens on {apiserver.flag-bind-address} but advertises {apiserver.flag-advertise-address}
      - {if: apiserver.flag-bind-address exists, healthy: 'The API server listens on {apiserver.flag-bind-address}'}
      - {if: apiserver.image exists, healthy: 'The API server listens on all addresses'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.client-ca:
    component: apiserver
    title: Client certificate authentication
    outcomes:
      - if: apiserver.image exists and apiserver.flag-client-ca-file does not exist
        failed: '--client-ca-file is not set: kubelets and administrators cannot authenticate'
      - {if: apiserver.flag-client-ca-file exists, healthy: 'Client CA is {apiserver.flag-client-ca-file}'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.encryption:
    component: apiserver
    title: Secret encryption at rest
    outcomes:
      - if:
          all:
            - apiserver.flag-encryption-provider-config exists
            - any:
                - seen apiserver.log.encryption-invalid within 30 minutes
                - seen apiserver.log.encryption-file-missing within 30 minutes
        failed: '{apiserver.flag-encryption-provider-config} is missing or invalid'
      - if:
          all:
            - apiserver.flag-encryption-provider-config exists
            - apiserver.livez exists
            - apiserver.livez in [200, 401, 403]
        healthy: '{apiserver.flag-encryption-provider-config} was loaded'
      - if: apiserver.image exists and apiserver.flag-encryption-provider-config does not exist
        healthy: Encryption is not configured
    otherwise: {unknown: 'Encryption is configured, but its status is unknown'}

  apiserver.feature-gates:
    component: apiserver
    title: Feature gates
    stops: true
    outcomes:
      - if: apiserver.gate-until older than apiserver.image-version
        failed: 'Feature gate {subject} is not supported after Kubernetes {apiserver.gate-until}'
      - {if: apiserver.image-minor exists, healthy: 'kube-apiserver uses no removed feature gates'}
    otherwise: {unknown: 'No data on the kube-apiserver manifest or version'}

  apiserver.files:
    component: apiserver
    title: Files referenced by API server flags
    stops: true
    outcomes:
      - {if: apiserver.named-file is absent, failed: '{subject} does not exist'}
    otherwise: {healthy: 'No references to missing files were found in the API server flags'}

  apiserver.flags:
    component: apiserver
    title: Flag compatibility
    stops: true
    outcomes:
      - if: apiserver.flag-until older than apiserver.image-version
        failed: '{subject} is not supported after Kubernetes {apiserver.flag-until}'
      - {if: apiserver.image-minor exists, healthy: 'kube-apiserver uses no removed flags'}
    otherwise: {unknown: 'No data on the kube-apiserver manifest or version'}

  apiserver.kubelet-client:
    component: apiserver
    title: API server authentication to kubelets
    outcomes:
      - if: apiserver.image exists and apiserver.flag-kubelet-client-certificate does not exist
        degraded: '--kubelet-client-certificate is not set: kubelets reject kubectl logs, exec, and port-forward requests'
      - if: apiserver.flag-kubelet-client-certificate exists
        healthy: The API server authenticates to kubelets with {apiserver.flag-kubelet-client-certificate}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.mounts:
    component: apiserver
    title: Mounts for files referenced by flags
    outcomes:
      - if: apiserver.unmounted-file exists and check apiserver.live is healthy
        healthy: The component is healthy, so its image has the files that are not mounted
      - if: apiserver.unmounted-file exists
        degraded: 'The manifest references {apiserver.unmounted-file}, but the file is not mounted in the pod'
      - {if: apiserver.image exists, healthy: 'Files referenced by kube-apiserver are mounted'}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.one-admission:
    component: apiserver
    title: Admission plugins across API servers
    outcomes:
      - if: apiserver.flag-enable-admission-plugins differs from apiserver.flag-enable-admission-plugins of another node
        degraded: >-
          Admission plugins differ: {apiserver.flag-enable-admission-plugins} on this node,
          {other.apiserver.flag-enable-admission-plugins} on {other.node}
      - if: apiserver.flag-enable-admission-plugins same as apiserver.flag-enable-admission-plugins of another node
        healthy: 'Admission plugins match: {apiserver.flag-enable-admission-plugins}'
    otherwise: {unknown: 'Not enough data to compare admission plugins across API servers'}

  apiserver.one-issuer:
    component: apiserver
    title: Token issuer across API servers
    outcomes:
      - if: apiserver.flag-service-account-issuer differs from apiserver.flag-service-account-issuer of another node
        failed: >-
          The token issuer is {apiserver.flag-service-account-issuer} on this node but
          {other.apiserver.flag-service-account-issuer} on {other.node}: the API servers reject each other's tokens
      - if: apiserver.flag-service-account-issuer same as apiserver.flag-service-account-issuer of another node
        healthy: 'Token issuers match: {apiserver.flag-service-account-issuer}'
    otherwise: {unknown: 'Not enough data to compare the token issuer across API servers'}

  apiserver.one-service-range:
    component: apiserver
    title: Service CIDR across API servers
    outcomes:
      - if: apiserver.flag-service-cluster-ip-range differs from apiserver.flag-service-cluster-ip-range of another node
        failed: >-
          Service CIDRs differ: {apiserver.flag-service-cluster-ip-range} on this node,
          {other.apiserver.flag-service-cluster-ip-range} on {other.node}
      - if: apiserver.flag-service-cluster-ip-range same as apiserver.flag-service-cluster-ip-range of another node
        healthy: 'Service CIDRs match: {apiserver.flag-service-cluster-ip-range}'
    otherwise: {unknown: 'Not enough data to compare the Service CIDR across API servers'}

  apiserver.one-version:
    component: apiserver
    title: API server versions
    outcomes:
      - if: apiserver.image-version differs from apiserver.image-version of another node
        degraded: >-
          The API server is {apiserver.image-version} on this node but {other.apiserver.image-version} on {other.node}:
          finish the upgrade
      - if: apiserver.image-version same as apiserver.image-version of another node
        healthy: 'API server versions match: {apiserver.image-version}'
    otherwise: {unknown: 'Not enough data to compare API server versions'}

  apiserver.service-accounts:
    component: apiserver
    title: Service account token flags
    stops: true
    outcomes:
      - {if: 'static-pods.invalid[*/kube-apiserver.yaml] exists', unknown: 'The kube-apiserver manifest was not read'}
      - if:
          all:
            - apiserver.image-minor at least 20
            - any:
                - apiserver.flag-service-account-issuer does not exist
                - apiserver.flag-service-account-signing-key-file does not exist
        failed: >-
          --service-account-issuer or --service-account-signing-key-file is missing: since 1.20, the API server needs
          both to start
      - if: apiserver.image exists and apiserver.flag-service-account-key-file does not exist
        degraded: '--service-account-key-file is not set: tokens are verified with the API server''s TLS key'
      - {if: apiserver.flag-service-account-key-file exists, healthy: The service account token issuer and keys are set}
    otherwise: {unknown: 'The kube-apiserver manifest was not read'}

  apiserver.service-range:
    component: apiserver
    title: Controller manager Service CIDR
    outcomes:
      - if: apiserver.flag-service-cluster-ip-range differs from controller-manager.flag-service-cluster-ip-range
        degraded: >-
          The API server's Service CIDR is {apiserver.flag-service-cluster-ip-range}, but the controller manager uses
          {controller-manager.flag-service-cluster-ip-range}
      - if: apiserver.flag-service-cluster-ip-range same as controller-manager.flag-service-cluster-ip-range
        healthy: The API server and controller manager both use {apiserver.flag-service-cluster-ip-range}
    otherwise: {unknown: 'The Service CIDR is not set for the API server or the controller manager'}

facts:
  apiserver.flag-advertise-address: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-anonymous-auth: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-audit-policy-file:
    type: text
    from: [apiserver.manifest]
    pattern: ^ +- ["\']?--audit-policy-file=(?P<value>[^\"\'\s]+)
    section: '*/kube-apiserver.yaml'
  apiserver.flag-authorization-config:
    type: text
    from: [apiserver.manifest]
    pattern: ^ +- ["\']?--authorization-config=(?P<value>[^\"\'\s]+)
    section: '*/kube-apiserver.yaml'
  apiserver.flag-authorization-mode: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-bind-address: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-client-ca-file: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-enable-admission-plugins: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-encryption-provider-config: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-etcd-cafile: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-etcd-certfile: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-etcd-servers: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-kubelet-client-certificate:
    type: text
    from: [apiserver.manifest]
    pattern: ^ +- ["\']?--kubelet-client-certificate=(?P<value>[^\"\'\s]+)
    section: '*/kube-apiserver.yaml'
  apiserver.flag-proxy-client-cert-file:
    type: text
    from: [apiserver.manifest]
    pattern: ^ +- ["\']?--proxy-client-cert-file=(?P<value>[^\"\'\s]+)
    section: '*/kube-apiserver.yaml'
  apiserver.flag-requestheader-client-ca-file:
    type: text
    from: [apiserver.manifest]
    pattern: ^ +- ["\']?--requestheader-client-ca-file=(?P<value>[^\"\'\s]+)
    section: '*/kube-apiserver.yaml'
  apiserver.flag-service-account-issuer: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-service-account-key-file: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-service-account-signing-key-file: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-service-cluster-ip-range: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.flag-tls-cert-file: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.image: {type: text, from: [apiserver.manifest, static-pods.manifests]}
  apiserver.image-minor:
    type: int
    from: [apiserver.manifest]
    pattern: '^ +image: \S+/kube-apiserver\S*:v?1\.(?P<value>\d+)\.'
    section: '*/kube-apiserver.yaml'
  apiserver.image-version:
    type: text
    from: [apiserver.manifest]
    pattern: '^ +image: \S+/kube-apiserver:(?P<value>v\d+\.\d+\.\d+)["\'']?$'
    section: '*/kube-apiserver.yaml'
  apiserver.manifest-file:
    type: text
    from: [apiserver.manifest]
    pattern: ^(?P<value>present|absent) {path.manifests}/kube-apiserver\.yaml$
  apiserver.named-file:
    type: text
    from: [apiserver.manifest]
    pattern: ^(?P<value>present|absent|unmounted) (?P<subject>/\S+)$
    section: named-files
  apiserver.probe-kind:
    type: text
    from: [apiserver.manifest]
    pattern: '^    livenessProbe:\n(?: {6,}.*\n)*? {6}(?P<value>httpGet|tcpSocket|exec):'
    section: '*/kube-apiserver.yaml'
  apiserver.server-cert:
    type: text
    from: [apiserver.manifest]
    pattern: ^(?P<value>present|absent) {path.apiserver-cert}$
    section: layout
  apiserver.unmounted-file: {type: list, from: [apiserver.manifest, static-pods.manifests]}

probes:
  apiserver.manifest:
    component: apiserver
    suggest: false
    writer: root
    title: kube-apiserver manifest and referenced files
    lane: triage
    ask: cat {path.manifests}/kube-apiserver.yaml
    run: !file manifest.sh
    kilobytes: 64
    syntax: yaml

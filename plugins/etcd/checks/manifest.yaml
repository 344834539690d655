checks:
  etcd.certificate-clients:
    component: etcd
    title: Client certificate authentication
    outcomes:
      - if:
          any:
            - etcd.flag-client-cert-auth is not "true"
            - etcd.image exists and etcd.flag-client-cert-auth does not exist
        degraded: '--client-cert-auth is off: anyone who can reach port 2379 has full read and write access'
      - if:
          any:
            - etcd.flag-peer-client-cert-auth is not "true"
            - etcd.image exists and etcd.flag-peer-client-cert-auth does not exist
        degraded: '--peer-client-cert-auth is off: anyone can impersonate a member'
      - {if: etcd.flag-client-cert-auth is "true", healthy: 'Clients and peers must present a certificate'}
    otherwise: {unknown: 'No etcd manifest on this node'}

  etcd.client-address:
    component: etcd
    title: Client listen address
    outcomes:
      - if:
          all:
            - apiserver.flag-etcd-servers matches ^https?://127\.0\.0\.1:2379$
            - etcd.host-listens-client exists
            - not etcd.host-listens-client matches "//(?:127\.0\.0\.1|0\.0\.0\.0|\[::\]):2379"
        failed: The API server connects to 127.0.0.1:2379, but etcd listens on {etcd.host-listens-client}
      - if: etcd.host-listens-client exists and apiserver.flag-etcd-servers exists
        healthy: etcd listens on {etcd.host-listens-client}
    otherwise: {unknown: 'etcd or API server manifest not found on this node'}

  etcd.data-directory:
    component: etcd
    title: Data directory
    outcomes:
      - if: etcd.data is absent and etcd.manifest-file is present and etcd.health-value is "true"
        degraded: etcd is running, but its data is not at the path in the manifest
      - if: etcd.data-mode[*/etcd] matches "^.{3}.*[rwx]"
        degraded: '{subject} is accessible to other users ({etcd.data-mode}) and contains all Secrets'
      - {if: etcd.data is present, healthy: 'Data directory exists with owner-only access'}
    otherwise: {unknown: 'No etcd data on this node'}

  etcd.flags:
    component: etcd
    title: Flag compatibility
    stops: true
    outcomes:
      - if: etcd.image-minor at least 6 and etcd.flag-gone matches "^--(?:enable-v2|proxy)"
        failed: '{etcd.flag-gone} was removed in etcd 3.6'
      - if: etcd.image-minor at least 7 and etcd.flag-gone matches ^--experimental-
        failed: '{etcd.flag-gone} was removed in etcd 3.7'
      - {if: etcd.image-minor exists, healthy: 'etcd uses no flags that were removed in its version'}
    otherwise: {unknown: No data on the etcd manifest or version}

  etcd.mounts:
    component: etcd
    title: Mounts for files referenced by flags
    outcomes:
      - if: etcd.unmounted-file exists and check etcd.answering is healthy
        healthy: The component is healthy, so its image has the files that are not mounted
      - if: etcd.unmounted-file exists
        degraded: 'The manifest references {etcd.unmounted-file}, but the file is not mounted in the pod'
      - {if: etcd.image exists, healthy: 'Files referenced by etcd are mounted'}
    otherwise: {unknown: 'The etcd manifest was not read'}

  etcd.peer-address:
    component: etcd
    title: Peer address
    outcomes:
      - if:
          all:
            - etcd.host-listens-peer differs from etcd.host-announced-peer
            - etcd.host-listens-peer not in [0.0.0.0, "[::]"]
        failed: etcd listens for peers on {etcd.host-listens-peer} but advertises {etcd.host-announced-peer}
      - {if: etcd.host-listens-peer exists, healthy: 'etcd listens for peers on {etcd.host-listens-peer}'}
    otherwise: {unknown: 'No etcd manifest on this node'}

  etcd.single:
    component: etcd
    title: Duplicate etcd instances
    outcomes:
      - if: etcd.unit-active in [active, activating] and etcd.manifest-file is present
        degraded: 'etcd.service runs alongside the static pod: their ports conflict'
      - {if: etcd.manifest-file exists, healthy: 'No duplicate etcd instance'}
    otherwise: {unknown: 'etcd instances were not checked'}

facts:
  etcd.certificates-volume:
    type: text
    from: [etcd.manifest]
    pattern: '^ +path: (?P<value>\S+)\n +type: \w+\n +name: etcd-certs$'
  etcd.data: {type: text, from: [etcd.manifest], pattern: '^(?P<value>present|absent) \S+/member$', section: data}
  etcd.data-mode:
    type: text
    from: [etcd.manifest]
    pattern: ^d(?P<value>[rwxsStT-]{9})\S* +\d+ +\d+ +\d+ .* (?P<subject>/\S*)$
    section: data
  etcd.flag-advertise-client-urls: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-cert-file: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-client-cert-auth:
    type: text
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--client-cert-auth|ETCD_CLIENT_CERT_AUTH)=(?P<value>[^\"\'\s]+)
    section: '*/etcd.*'
  etcd.flag-gone:
    type: text
    from: [etcd.manifest]
    pattern: ^ +- ["\']?(?P<value>--(?:enable-v2|enable-v2v3|proxy|proxy-[a-z-]+|experimental-[a-z-]+))(?:=|["\']?$)
    section: '*/etcd.yaml'
  etcd.flag-initial-cluster: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-initial-cluster-state: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-listen-client-urls: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-listen-peer-urls: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-name:
    type: text
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--name|ETCD_NAME)=(?P<value>[^\"\'\s]+)
    section: '*/etcd.*'
  etcd.flag-peer-cert-file: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-peer-client-cert-auth:
    type: text
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--peer-client-cert-auth|ETCD_PEER_CLIENT_CERT_AUTH)=(?P<value>[^\"\'\s]+)
    section: '*/etcd.*'
  etcd.flag-peer-trusted-ca-file: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-quota-backend-bytes: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.flag-trusted-ca-file: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.host-announced-peer:
    type: text
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--initial-advertise-peer-urls|ETCD_INITIAL_ADVERTISE_PEER_URLS)=https?://(?P<value>[^:,\s]+|\[[^\]]+\])
    section: '*/etcd.*'
  etcd.host-listens-client:
    type: list
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--listen-client-urls|ETCD_LISTEN_CLIENT_URLS)=(?P<value>[^\"\'\s]+)
    section: '*/etcd.*'
  etcd.host-listens-peer:
    type: text
    from: [etcd.manifest]
    pattern: ^(?:[ ]+- ["\']?--listen-peer-urls|ETCD_LISTEN_PEER_URLS)=https?://(?P<value>[^:,\s]+|\[[^\]]+\])
    section: '*/etcd.*'
  etcd.image: {type: text, from: [etcd.manifest, static-pods.manifests]}
  etcd.image-minor:
    type: int
    from: [etcd.manifest]
    pattern: '^ +image: \S+/etcd:v?3\.(?P<value>\d+)\.'
    section: '*/etcd.yaml'
  etcd.manifest-file:
    type: text
    from: [etcd.manifest]
    pattern: ^(?P<value>present|absent) {path.manifests}/etcd\.yaml$
  etcd.server-cert:
    type: text
    from: [etcd.manifest]
    pattern: ^(?P<value>present|absent) {path.etcd-server-cert}$
  etcd.setting: {type: text, from: [etcd.manifest], pattern: '^ETCD_(?P<subject>\w+)=(?P<value>.*)$', section: '*/etcd.env'}
  etcd.started: {type: moment, from: [etcd.manifest], pattern: '^ExecMainStartTimestamp=(?P<value>.+)', section: unit}
  etcd.unit-enabled: {type: text, from: [etcd.manifest], pattern: '^UnitFileState=(?P<value>\S+)', section: unit}
  etcd.unit-load: {type: text, from: [etcd.manifest], pattern: '^LoadState=(?P<value>\S+)', section: unit}
  etcd.unit-sub: {type: text, from: [etcd.manifest], pattern: '^SubState=(?P<value>\S+)', section: unit}
  etcd.unit-active: {type: text, from: [etcd.manifest], pattern: '^ActiveState=(?P<value>\S+)', section: unit}

probes:
  etcd.manifest:
    component: etcd
    suggest: false
    writer: root
    title: etcd manifest, files, and unit
    lane: triage
    ask: cat {path.manifests}/etcd.yaml
    run: !file manifest.sh
    kilobytes: 64
    syntax: yaml

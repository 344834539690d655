checks:
  static-pods.host-paths:
    component: static-pods
    title: Static pod hostPath volumes
    outcomes:
      - if: static-pods.bad-host-path exists
        failed: '{subject} mounts a hostPath that does not match its declared type: {static-pods.bad-host-path}'
      - {if: static-pods.host-path exists, healthy: 'Static pod hostPath volumes match their declared types'}
    otherwise: {unknown: 'Manifests are missing or were not read'}

facts:
  static-pods.bad-host-path:
    type: text
    from: [static-pods.host-paths]
    pattern: ^host-path (?P<subject>\S+) (?P<value>/\S* (?:Directory (?:file|socket|other|absent)|File (?:socket|other|absent)|Socket (?:file|other|absent)|DirectoryOrCreate (?:file|socket|other)|FileOrCreate (?:socket|other)|(?:File|FileOrCreate|Socket) (?:directory|folder)))$
  static-pods.host-path: {type: int, from: [static-pods.host-paths], pattern: '^host-path ', count: true}

probes:
  static-pods.host-paths:
    component: static-pods
    suggest: false
    writer: root
    title: hostPath mounts in the manifests
    ask: 'grep -A1 hostPath: {path.manifests}/*.yaml'
    run: !file host-paths.sh
    privilege: root
    seconds: 4
    kilobytes: 16

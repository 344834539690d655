# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  etcd-downgraded:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: 'invalid downgrade; server version is lower|cluster cannot be downgraded \(current version'
    title: 'The etcd version is older than the version of its data'
    object: {program: etcd}
    steps:
      - text: 'Run the newer etcd version again. A downgrade must first be enabled on a running cluster.'
    sources: ['https://etcd.io/docs/v3.6/downgrades/']

  etcd-v2-data:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: 'detected disallowed custom content in v2store|illegal v2store content'
    title: 'etcd 3.6 does not start with data in the v2 store'
    object: {file: '{path.etcd-data}'}
    steps:
      - text: 'Return to etcd 3.5, back it up, and migrate the v2 data before you upgrade.'
    sources: ['https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/']

  etcd-architecture:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: 'etcd on unsupported (?:platform without|architecture since ETCD_UNSUPPORTED_ARCH is not)'
    title: 'This etcd version does not support the CPU architecture'
    object: {program: etcd}
    steps:
      - text: 'Use a release that supports it, or set ETCD_UNSUPPORTED_ARCH.'
    sources: ['https://etcd.io/docs/v3.6/op-guide/configuration/']

  etcd-request-too-large:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: 'etcdserver: request is too large'
    title: 'The object exceeds the etcd request size limit'
    object: {flag: --max-request-bytes, in: etcd}
    steps:
      - text: 'Split the object, or move its data to a volume.'
    sources: ['https://etcd.io/docs/v3.6/op-guide/configuration/']

  snapshot-without-hash:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: 'snapshot missing hash but --skip-hash-check=false'
    title: 'The snapshot has no hash: it is truncated or was copied from a data directory'
    object: {resource: etcd snapshot}
    steps:
      - text: 'Use a complete snapshot. Add --skip-hash-check only for a copy of the database file.'
    sources: ['https://etcd.io/docs/v3.6/op-guide/recovery/']

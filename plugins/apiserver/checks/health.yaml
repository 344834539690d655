checks:
  apiserver.etcd-check:
    component: apiserver
    title: It reaches etcd, by its own check
    state: true
    outcomes:
      - if: apiserver.readyz-failing[etcd*] exists or apiserver.livez-failing[etcd*] exists
        failed: Its check of etcd fails
      - if: apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]
        healthy: Its check of etcd passes
    otherwise: {unknown: It was not asked}

  apiserver.informers:
    component: apiserver
    title: Its caches are filled
    state: true
    outcomes:
      - if: {any: ['apiserver.readyz-failing[informer-sync] exists', 'apiserver.livez-failing[informer-sync] exists']}
        failed: 'Its caches are not filled: it cannot read something from etcd'
      - {if: 'apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]', healthy: They are}
    otherwise: {unknown: It was not asked}

  apiserver.live:
    component: apiserver
    title: It is alive (livez)
    alibi: true
    state: true
    outcomes:
      - {if: 'apiserver.livez in [200, 401, 403]', healthy: It answers}
      - {if: apiserver.livez-failing exists, failed: 'livez fails: {subject}'}
      - {if: apiserver.livez-curl is 7, failed: Nothing listens on its port}
      - {if: apiserver.livez-curl is 28, failed: It does not answer within seconds}
      - if: apiserver.livez at least 500 or apiserver.livez-curl in [35, 52, 55, 56, 58, 60]
        failed: It answers with an error ({apiserver.livez})
    otherwise: {unknown: It was not asked}

  apiserver.ready:
    component: apiserver
    title: It is ready (readyz)
    state: true
    outcomes:
      - {if: apiserver.readyz is 200, healthy: All its own checks pass}
      - {if: apiserver.readyz-failing exists, failed: 'readyz fails: {subject}'}
      - {if: apiserver.readyz at least 500, degraded: It is not ready}
    otherwise: {unknown: It was not asked}

  apiserver.start:
    component: apiserver
    title: It can start
    state: true
    outcomes:
      - {if: 'apiserver.livez in [200, 401, 403]', healthy: 'It runs: what its log said is past'}
      - if:
          any:
            - seen apiserver.log.bad-flag within 30 minutes
            - seen apiserver.log.bind within 30 minutes
            - seen apiserver.log.encryption within 30 minutes
            - seen apiserver.log.sa-issuer within 30 minutes
            - seen apiserver.log.file-missing within 30 minutes
        failed: Its log names what keeps it from starting
    otherwise: {healthy: Its log names nothing that would keep it from starting}

  apiserver.start-hooks:
    component: apiserver
    title: Its start is finished
    state: true
    outcomes:
      - if:
          any: ['apiserver.readyz-failing[poststarthook/*] exists', 'apiserver.livez-failing[poststarthook/*] exists']
        failed: '{subject} is not finished'
      - if: apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]
        healthy: All hooks of its start are done
    otherwise: {unknown: It was not asked}

  apiserver.version:
    component: apiserver
    title: What runs is what the manifest names
    outcomes:
      - if:
          all: [apiserver.version matches ^v\d+\.\d+\.\d+$, apiserver.version differs from apiserver.image-version]
        degraded: '{apiserver.version} runs, the manifest names {apiserver.image-version}: it was not restarted since'
      - {if: apiserver.version same as apiserver.image-version, healthy: 'It is {apiserver.version}'}
    otherwise: {unknown: One of the two is not known}

facts:
  apiserver.livez: {type: int, from: [apiserver.health], pattern: '^# http (?P<value>\d+) ', section: livez}
  apiserver.livez-curl: {type: int, from: [apiserver.health], pattern: '^# curl (?P<value>\d+)', section: livez}
  apiserver.livez-error:
    type: text
    from: [apiserver.health]
    pattern: '^curl: \(\d+\) (?P<value>.*)'
    section: livez
  apiserver.livez-failing:
    type: text
    from: [apiserver.health]
    pattern: ^\[-\](?P<subject>\S+) (?P<value>.*)$
    section: livez
  apiserver.readyz: {type: int, from: [apiserver.health], pattern: '^# http (?P<value>\d+) ', section: readyz}
  apiserver.readyz-failing:
    type: text
    from: [apiserver.health]
    pattern: ^\[-\](?P<subject>\S+) (?P<value>.*)$
    section: readyz
  apiserver.version: {type: text, from: [apiserver.health], pattern: '"gitVersion": "(?P<value>[^"]+)"'}

probes:
  apiserver.health:
    component: apiserver
    writer: control-plane
    title: 'kube-apiserver: livez and readyz in full'
    ask: kubectl get --raw '/readyz?verbose'
    run: !file health.sh
    seconds: 19
    kilobytes: 64
    anyOf: [curl]
    recognise: ^\[[+-]\](ping|etcd|log|poststarthook/\S+|informer-sync|shutdown)\b

checks:
  apiserver.etcd-check:
    component: apiserver
    title: API server access to etcd
    state: true
    outcomes:
      - if: apiserver.readyz-failing[etcd*] exists or apiserver.livez-failing[etcd*] exists
        failed: The API server reports a failing etcd health check
      - if: apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]
        healthy: The API server reports etcd as healthy
    otherwise: {unknown: 'kube-apiserver was not queried'}

  apiserver.informers:
    component: apiserver
    title: Informer cache sync
    state: true
    outcomes:
      - if: {any: ['apiserver.readyz-failing[informer-sync] exists', 'apiserver.livez-failing[informer-sync] exists']}
        failed: 'Informer caches are not synced: the API server cannot read some data from etcd'
      - {if: 'apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]', healthy: 'No informer sync failures reported'}
    otherwise: {unknown: 'kube-apiserver was not queried'}

  apiserver.live:
    component: apiserver
    title: Liveness (livez)
    showsHealth: true
    state: true
    outcomes:
      - {if: 'apiserver.livez in [200, 401, 403]', healthy: 'The API server responds on /livez'}
      - {if: apiserver.livez-failing exists, failed: 'The livez check fails: {subject}'}
      - {if: apiserver.livez-curl is 7, failed: 'Nothing is listening on the API server port'}
      - {if: apiserver.livez-curl is 28, failed: 'The livez request timed out'}
      - if: apiserver.livez at least 500 or apiserver.livez-curl in [35, 52, 55, 56, 58, 60]
        failed: livez returns an error ({apiserver.livez})
    otherwise: {unknown: 'kube-apiserver was not queried'}

  apiserver.ready:
    component: apiserver
    title: Readiness (readyz)
    state: true
    outcomes:
      - {if: apiserver.readyz is 200, healthy: 'All readyz checks pass'}
      - {if: apiserver.readyz-failing exists, failed: 'The readyz check fails: {subject}'}
      - {if: apiserver.readyz at least 500, degraded: 'The API server is not ready'}
    otherwise: {unknown: 'kube-apiserver was not queried'}

  apiserver.start:
    component: apiserver
    title: API server startup
    state: true
    outcomes:
      - {if: 'apiserver.livez in [200, 401, 403]', healthy: 'The API server is running; any logged startup errors are resolved'}
      - if:
          any:
            - seen apiserver.log.bad-flag within 30 minutes
            - seen apiserver.log.bind within 30 minutes
            - seen apiserver.log.encryption within 30 minutes
            - seen apiserver.log.sa-issuer within 30 minutes
            - seen apiserver.log.file-missing within 30 minutes
        failed: The API server log shows a startup error
    otherwise: {healthy: 'No startup errors in the API server log'}

  apiserver.start-hooks:
    component: apiserver
    title: Post-start hooks
    state: true
    outcomes:
      - if:
          any: ['apiserver.readyz-failing[poststarthook/*] exists', 'apiserver.livez-failing[poststarthook/*] exists']
        failed: Hook {subject} has not completed
      - if: apiserver.readyz exists and apiserver.readyz not in [0, 401, 403, 404]
        healthy: All post-start hooks have completed
    otherwise: {unknown: 'kube-apiserver was not queried'}

  apiserver.version:
    component: apiserver
    title: Running API server version
    outcomes:
      - if:
          all: [apiserver.version matches ^v\d+\.\d+\.\d+$, apiserver.version differs from apiserver.image-version]
        degraded: >-
          The API server runs {apiserver.version}, but the manifest specifies {apiserver.image-version}: the server has
          not restarted since the manifest changed
      - {if: apiserver.version same as apiserver.image-version, healthy: 'API server version is {apiserver.version}'}
    otherwise: {unknown: 'The running API server version or the version in its manifest is unknown'}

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
    title: kube-apiserver livez and readyz (verbose)
    lane: triage
    ask: kubectl get --raw '/readyz?verbose'
    run: !file health.sh
    seconds: 19
    kilobytes: 64
    anyOf: [curl]
    recognize: ^\[[+-]\](ping|etcd|log|poststarthook/\S+|informer-sync|shutdown)\b

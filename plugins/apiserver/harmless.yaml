# Alarming but harmless lines. Each title says why.
signatures:
  apiserver.log.port-knock:
    component: apiserver
    noise: true
    title: 'Routine TCP health check: a load balancer or monitor connected and disconnected'
    pattern: 'http: TLS handshake error from \S+ (?:EOF|read tcp [^\n]*connection reset by peer)'

  apiserver.log.watch-renewed:
    component: apiserver
    noise: true
    title: etcd keeps only a few minutes of history; clients watching an older revision relist and continue
    pattern: 'required revision has been compacted|too old resource version|The resourceVersion for the provided watch is too old'

  apiserver.log.write-repeated:
    component: apiserver
    noise: true
    title: 'Update conflict: two clients changed the same object at once; the second client rereads it and retries'
    pattern: 'the object has been modified; please apply your changes to the latest version'

  apiserver.log.client-left:
    component: apiserver
    noise: true
    title: A client disconnected before the response was sent
    pattern: 'apiserver received an error that is not an metav1\.Status: [^\n]*context canceled'

  apiserver.log.old-health-ports:
    component: apiserver
    noise: true
    title: >-
      The componentstatuses API queries insecure ports that have been disabled since 2020; the scheduler and controller
      manager listen on 10259 and 10257
    in: ['*']
    pattern: 'http://127\.0\.0\.1:1025[12]/healthz[^\n]*connection refused'

  apiserver.log.dial-canceled:
    component: apiserver
    noise: true
    title: The client canceled a connection attempt that it no longer needed, which says nothing about the server or its name
    in: ['*']
    pattern: 'Error while dialing: dial tcp:? [^"]*: operation was canceled'

commands:
  api:
    run: !file api.sh

checks:
  apiserver.webhooks:
    component: apiserver
    title: Admission webhooks
    observes: [connectivity]
    outcomes:
      - if: apiserver.webhook-endpoints does not exist and apiserver.readyz is 200
        healthy: No webhook is blocking requests
      - if: apiserver.webhook-without-backend same as apiserver.webhook-in-error and seen apiserver.log.webhook within 10 minutes
        failed: 'An admission webhook is not responding: objects cannot be created'
      - if: seen apiserver.log.webhook within 30 minutes
        degraded: Calls to an admission webhook have failed in the last 30 minutes
    otherwise: {healthy: 'No failed webhook calls'}

facts:
  apiserver.webhook-endpoints:
    type: text
    from: [apiserver.objects]
    pattern: ^webhook (?P<subject>\S+) (?P<value>(?:Fail|Ignore) (?:none|some|url))\b
  apiserver.webhook-without-backend:
    type: text
    from: [apiserver.objects]
    pattern: ^webhook (?P<subject>(?P<value>\S+)) Fail none\b
  apiserver.webhook-in-error:
    type: text
    from: [apiserver.log]
    pattern: failed calling webhook \\?"(?P<subject>(?P<value>[\w.-]+))
  controller-manager.join-tokens:
    type: int
    from: [apiserver.objects]
    section: cluster-info
    pattern: ^usable (?P<value>\d+)\b

probes:
  apiserver.objects:
    component: apiserver
    writer: control-plane
    wave: 2
    title: 'Cluster objects: aggregated APIs, webhooks, node pod CIDRs, join data'
    lane: api-cluster
    ask: kubectl get nodes -o wide; kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations,apiservices
    suggest: false
    run: !file objects.sh
    seconds: 12
    kilobytes: 64
    privilege: root
    anyOf: [kubectl]
    when: not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists
    recognize: ^v\d\w*\.[a-z][\w.-]+ +(Local|[a-z][\w-]*/[\w-]+) +(True|False)\b

cause: http-proxy-captures-cluster-traffic
component: network
title: In-cluster requests go through an HTTP proxy (NO_PROXY)
sentence: Processes on {node} use the proxy {network.proxy} even for in-cluster requests
object:
  - if: network.proxy-uncovered[kubelet] exists
    setting: NO_PROXY
    in: '{unit.kubelet}'
    sentence: 'The kubelet on {node} sends API requests to a proxy: its NO_PROXY lacks {network.proxy-uncovered}'
  - {if: check network.kubelet-proxy is degraded, setting: NO_PROXY, in: '{unit.kubelet}'}
  - if: network.proxy-uncovered[manifests] exists
    setting: NO_PROXY
    in: '{path.manifests}/kube-apiserver.yaml'
    sentence: 'The API server on {node} sends requests for kubelets and pods to a proxy: its NO_PROXY lacks their addresses'
  - {if: check network.manifest-proxy is degraded, setting: NO_PROXY, in: '{path.manifests}'}
  - {setting: NO_PROXY}
messages:
  - '[WARNING HTTPProxy]: Connection to ... uses proxy'
  - 'proxyconnect tcp: dial tcp'
  - 'Unable to connect to the server: Forbidden'
why: >-
  Processes with HTTPS_PROXY set (the runtime, the kubelet, static pods generated while it was set) send all requests to
  the proxy unless NO_PROXY lists the nodes, pod and Service CIDRs, .svc and .cluster.local. The proxy then returns 403,
  503 or 504.
impact: >-
  Requests to the API server, kubelets or webhooks fail with proxy errors such as 403, 503 or 504. Nodes may fail to
  join or go NotReady.
diagnosis: >-
  A proxy is configured on the node, and logs from the last 10 minutes show proxy responses or proxy connection errors
  for cluster requests.
proof:
  all:
    - given network.proxy exists or given network.manifest-proxy exists
    - any:
        - seen network.log.proxy-answers and seen network.log.proxy-answers within 10 minutes
        - seen network.log.proxy-error and seen network.log.proxy-error within 10 minutes
        # Confirmed only if the failing API client is one that lacks the exception. An image pull is meant to use the proxy.
        - check network.kubelet-proxy is degraded and seen network.log.proxy-api within 10 minutes in [kubelet.journal]
        - all:
            - check network.manifest-proxy is degraded
            - seen network.log.proxy-api within 10 minutes in [controller-manager.log, scheduler.log]
        - network.proxy-exception[node] is uncovered and network.manifest-proxy[kube-apiserver] exists and seen network.log.proxy-kubelet within 10 minutes
excludedBy:
  all:
    - network.proxy exists
    - check network.kubelet-proxy is healthy
    - check network.manifest-proxy is healthy
    - check network.proxy-exceptions is healthy
    - check network.shell-proxy is healthy
supports:
  - strong: seen network.log.proxy-answers
  - strong: seen network.log.proxy-error
  - strong: network.proxy-exception[node] is uncovered and seen network.log.proxy-kubelet within 10 minutes
  - moderate: seen network.log.proxy
  - moderate: seen network.log.proxy-warning
  - moderate: seen network.log.proxy-set
  - hint: seen network.log.no-proxy-named
  - hint: network.proxy exists
prior: 0.2
explains: [network, kubelet]
decidedBy: [network.proxies]
steps:
  - text: 'Find proxy variables in the systemd units, /etc/environment and the static pod manifests.'
    command: systemctl show {unit.kubelet} containerd docker crio -p Environment; grep -ri _proxy /etc/environment {path.manifests}
  - text: >-
      Add the cluster addresses to NO_PROXY in the unit drop-ins and manifests, or remove the proxy from the manifests.
    command: systemctl edit containerd
    risk: 'Example: NO_PROXY=127.0.0.1,localhost,<node addresses>,10.96.0.0/12,10.244.0.0/16,.svc,.cluster.local'
  - text: Reload systemd, then restart containerd and the kubelet.
    command: systemctl daemon-reload && systemctl restart containerd {unit.kubelet}
    risk: Containers keep running
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  - https://github.com/kubernetes/kubeadm/issues/666

checks:
  network.kubelet-proxy:
    component: network
    title: kubelet proxy settings
    outcomes:
      - if:
          all:
            - fact: network.unit-proxy
              subject: unit kubelet
              exists: true
            - not:
                fact: network.unit-no-proxy
                subject: unit kubelet
                exists: true
        degraded: 'The kubelet unit sets a proxy without NO_PROXY: API server requests go through the proxy'
      - if: network.proxy-uncovered[kubelet] exists
        degraded: The kubelet's NO_PROXY does not include {network.proxy-uncovered}
      - {if: network.proxies-looked is true, healthy: 'Cluster traffic bypasses the proxy, or no proxy is set'}
    otherwise: {unknown: 'No data on kubelet proxy settings'}

  network.manifest-proxy:
    component: network
    title: Control plane proxy settings
    outcomes:
      - if:
          any:
            - all:
                - network.manifest-proxy[kube-apiserver] exists
                - not network.manifest-no-proxy[kube-apiserver] exists
            - all:
                - network.manifest-proxy[kube-controller-manager] exists
                - not network.manifest-no-proxy[kube-controller-manager] exists
            - all:
                - network.manifest-proxy[kube-scheduler] exists
                - not network.manifest-no-proxy[kube-scheduler] exists
        degraded: 'The {subject} manifest sets a proxy without NO_PROXY: webhook and API calls go through the proxy'
      - {if: network.proxies-looked is true, healthy: 'Cluster traffic bypasses the proxy, or no proxy is set'}
    otherwise: {unknown: 'No data on control plane proxy settings'}

  network.proxy-exceptions:
    component: network
    title: Cluster CIDRs in NO_PROXY
    outcomes:
      - if: network.proxy-exception[node] is uncovered and seen network.log.proxy-kubelet within 10 minutes
        failed: 'The proxy refuses API server requests to kubelets: kubectl logs and exec fail'
      - if: network.proxy-exception[service-range] is uncovered
        degraded: 'Control plane NO_PROXY does not include the Service CIDR: webhook calls go through the proxy'
      - if: network.proxy-exception[pod-range] is uncovered
        degraded: 'Control plane NO_PROXY does not include the pod CIDR: API server requests to pods go through the proxy'
      - {if: 'network.proxy-exception[node] is uncovered', degraded: 'NO_PROXY does not include this node''s IP address'}
      - {if: network.proxies-looked is true, healthy: 'Cluster traffic bypasses the proxy, or no proxy is set'}
    otherwise: {unknown: 'No data on whether NO_PROXY includes the cluster CIDRs'}

  network.shell-proxy:
    component: network
    title: Shell proxy settings
    outcomes:
      - if: network.shell-proxy exists and not network.shell-no-proxy exists
        degraded: '{subject} sets a proxy without NO_PROXY: kubeadm and kubectl on this node use the proxy'
      - {if: network.proxies-looked is true, healthy: 'Cluster traffic bypasses the proxy, or no proxy is set'}
    otherwise: {unknown: 'No data on shell proxy settings'}

facts:
  network.manifest-no-proxy:
    type: text
    from: [network.proxies]
    pattern: '^/?\S*/(?P<subject>[\w-]+)\.yaml[:-] *-? *name: *"?(?P<value>(?i:no_proxy))\b'
  network.manifest-proxy:
    type: text
    from: [network.proxies]
    pattern: '^/?\S*/(?P<subject>[\w-]+)\.yaml[:-] *-? *name: *"?(?P<value>(?i:https?_proxy))\b'
  network.proxies-looked: {type: bool, from: [network.proxies], pattern: '^looked (?P<value>yes)$'}
  network.proxy:
    type: text
    from: [network.proxies]
    pattern: ^(?:\S+:)?"?(?P<subject>(?i:https?_proxy))[=:] ?"?(?P<value>[^"\s]+)
  network.proxy-exception:
    type: text
    from: [network.proxies]
    pattern: ^proxy-exception (?P<subject>\S+) \S+ \S+ (?P<value>covered|uncovered)$
  network.proxy-uncovered:
    type: text
    from: [network.proxies]
    pattern: ^proxy-exception \S+ (?P<value>\S+) (?P<subject>\S+) uncovered$
  network.shell-no-proxy:
    type: text
    from: [network.proxies]
    pattern: ^(?P<subject>/\S+?):.*\b(?i:no_proxy)=(?P<value>\S+)
    section: files
  network.shell-proxy:
    type: text
    from: [network.proxies]
    pattern: ^(?P<subject>/\S+?):.*\b(?i:https?_proxy)=(?P<value>\S+)
    section: files
  network.unit-no-proxy:
    type: text
    from: [network.proxies]
    pattern: ^"?(?i:no_proxy)=(?P<value>[^"\s]+)
    section: unit *
  network.unit-proxy:
    type: text
    from: [network.proxies]
    pattern: ^"?(?i:https?_proxy|all_proxy)=(?P<value>[^"\s]+)
    section: unit *

signatures:
  network.log.no-proxy-named:
    component: network
    health: degraded
    title: The pasted text mentions NO_PROXY
    in: [host.units]
    pattern: (?i)\bno_proxy\b

  network.log.proxy-answers:
    component: network
    title: A proxy responds instead of the cluster
    in: ['*']
    pattern:
      - '(?:Get|Post|Put|Patch|Delete|Head) \\*\"?https://[^\s\"]+\"?: (?:Gateway Time-?[Oo]ut|Service Unavailable|Bad Gateway|Forbidden|Proxy Authentication Required|Method Not Allowed|Not Implemented|Proxy Error|Request Timeout|Moved Temporarily)\\*\"?\s*$'
      - '(?:Get|Post|Put|Patch) \\*\"?https://(?:10\.|172\.|192\.168\.|127\.|localhost|[^/\s\"]*:(?:6443|10250|2379)|[^/\s\"]*\.svc)[^\n]*: {term.proxy-status}'
      - 'failed (?:calling|to call) (?:admission )?webhook[^\n]*: (?:Gateway Time-?[Oo]ut|Service Unavailable|Bad Gateway|Forbidden|Proxy Authentication Required|Method Not Allowed|Not Implemented|Proxy Error|Request Timeout|Moved Temporarily)'
      - 'unexpected status code[^\n]{0,40}(?:\[\*\]: )?(?:407|502|503|504) (?:Proxy|Bad Gateway|Service Unavailable|Gateway)'

  network.log.proxy-api:
    component: network
    title: A connection to the cluster goes through a proxy
    in: [kubelet.journal, controller-manager.log, scheduler.log]
    pattern: 'https://[^/\s]+/(?:api/v1|apis)/\S+: (?:proxyconnect tcp|Gateway Time-?[Oo]ut|Service Unavailable|Bad Gateway|Forbidden|Proxy Authentication Required|Access violation)'

  # Go reports a refused CONNECT with the reason phrase of the proxy, which is capitalized unlike its own errors.
  network.log.proxy-kubelet:
    component: network
    title: A connection to the cluster goes through a proxy
    in: [apiserver.log, workloads.duties]
    pattern: '(?:https://[^/\s]+:10250/\S+|error trying to reach service): (?:proxyconnect tcp|[A-Z][a-z]+(?: [A-Za-z-]+){0,3}\\*"?(?:$| logger=))'

  network.log.proxy-error:
    component: network
    title: A connection to the cluster goes through a proxy
    in: ['*']
    pattern:
      - '(?:proxyconnect|socks connect) tcp'
      - 'X-Squid-Error'
      - 'ERR_(?:CONNECT_FAIL|ACCESS_DENIED|DNS_FAIL|CANNOT_FORWARD)'
      - 'Via: 1\.[01] \S+ \(?squid'
      - 'Received HTTP code (?:403|407|50\d) from proxy'
      - '407 Proxy Authentication'
      - 'Proxy Authentication Required'
      - 'CONNECT tunnel failed'
      - 'http: server gave HTTP response .*proxy'
      - 'Establish HTTP proxy tunnel to (?:10\.|172\.|192\.168\.|127\.|\S+\.svc)'
      - 'Uses? proxy env variable \w+ =='

  network.log.proxy-set:
    component: network
    health: degraded
    title: A proxy is configured
    in: [host.units]
    pattern: '(?i)(?:^|[\s\"''=/])(?:export )?https?_proxy[\"'']?\s*[:=]|name: \"?https?_proxy|--proxy[= ]https?://|\bsquid\b'

  network.log.proxy-warning:
    component: network
    health: degraded
    title: kubeadm warns about a proxy
    in: ['*']
    pattern: WARNING HTTPProxy(?:CIDR)?\]|uses proxy \\*\"?http

terms:
  proxy-status:
    - 'Gateway Time-?[Oo]ut'
    - 'Service Unavailable'
    - 'Bad Gateway'
    - 'Forbidden'
    - 'Proxy Authentication Required'
    - 'Method Not Allowed'
    - 'Not Implemented'
    - 'Proxy Error'
    - 'Request Timeout'
    - 'Moved Temporarily'

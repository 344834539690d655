cause: kube-proxy-kubeconfig-wrong
component: kube-proxy
title: kube-proxy kubeconfig is missing or incorrect
sentence: kube-proxy on {node} has no valid API server address
object: {apiField: data.kubeconfig.conf, in: ConfigMap kube-system/kube-proxy, actual: '{kube-proxy.asked}'}
messages:
  - 'Neither kubeconfig file nor master URL was specified'
  - 'Failed to retrieve node info'
why: >-
  Without a kubeconfig, kube-proxy tries the Service IP 10.96.0.1, which works only after kube-proxy has created its
  rules. It may also be using a stale API server address. No KUBE-SERVICES rules are created, and all Services fail.
impact: >-
  kube-proxy cannot get Services from the API server and creates no rules. ClusterIP and NodePort connections fail on
  the node.
diagnosis: >-
  The kube-proxy log shows one of three problems: the kubeconfig is missing or invalid; API requests go to the Service
  IP; or connections keep failing while the kubelet logs no such errors.
supports:
  - strong:
      all:
        - seen kube-proxy.log.node-unreachable 2 times within 5 minutes
        - not seen kubelet.log.api-refused within 5 minutes
        - not seen network.log.api-timeout within 5 minutes
  - strong: seen kube-proxy.log.no-kubeconfig
  - strong: seen kube-proxy.log.kubeconfig-broken
  - strong: seen kube-proxy.log.asks-service
  - moderate: seen kube-proxy.log.asks-wrong-server
  - strong: check kube-proxy.server is failed
  - hint: seen kube-proxy.log.no-rules
contradicts:
  - strong: kube-proxy.healthz is 200 and not check kube-proxy.server is failed
prior: 0.2
decidedBy: [kube-proxy.log, kube-proxy.health]
steps:
  - text: Check the "server:" field in the kube-proxy ConfigMap.
    command: kubectl -n kube-system get configmap kube-proxy -o yaml | grep -E 'server:|kubeconfig:'
  - text: 'If the address is wrong, correct the "server:" field and keep the other settings.'
    command: kubectl -n kube-system edit configmap kube-proxy
    risk: Takes effect when kube-proxy restarts.
  - text: Only if the ConfigMap or its kubeconfig is missing, redeploy kube-proxy.
    command: kubeadm init phase addon kube-proxy --kubeconfig {path.admin-kubeconfig}
    risk: Replaces the ConfigMap and DaemonSet; back up custom settings first
  - text: Restart the kube-proxy DaemonSet.
    command: kubectl -n kube-system rollout restart daemonset kube-proxy
sources:
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/
  - https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/

checks:
  kube-proxy.server:
    component: kube-proxy
    title: kube-proxy API server address
    outcomes:
      # Kubespray uses both names for a worker's own balancer.
      - if: kube-proxy.asked is https://127.0.0.1:6443 and certificates.kubeconfig-server[*] is https://localhost:6443
        healthy: '{kube-proxy.asked} matches the address in a kubeconfig on this node'
      - if:
          all:
            - kube-proxy.asked exists
            - seen kube-proxy.log.server-away 2 times within 10 minutes
            - not kube-proxy.asked same as certificates.kubeconfig-server[*]
        failed: kube-proxy uses {kube-proxy.asked}, which does not respond and is not in any kubeconfig on this node
      - {if: kube-proxy.asked does not exist, healthy: 'kube-proxy logs no API server connection errors'}
      - if: kube-proxy.asked same as certificates.kubeconfig-server[*]
        healthy: '{kube-proxy.asked} matches the address in a kubeconfig on this node'
    otherwise: {unknown: 'The API server address used by kube-proxy is unknown'}

facts:
  kube-proxy.asked:
    type: text
    from: [kube-proxy.log]
    pattern: Get \\*"(?P<value>https://[^/"\\\s]+)/[^\n]*dial tcp
    section: current

signatures:
  kube-proxy.log.asks-service:
    component: kube-proxy
    title: 'kube-proxy connects to the API server through its Service IP, which works only after kube-proxy has created its rules'
    pattern:
      - '(?:[Ff]ailed to retrieve node (?:info|IPs?)|[Cc]an.t (?:get|determine) (?:[Nn]ode|this node)|[Uu]nable to retrieve node|node\.go:\d+\][^\n]*)[^\n]*https?://(?:(?:10\.\d+\.\d+\.\d+|172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+|192\.168\.\d+\.\d+):443|kubernetes\.default)'
      - '(?:EndpointSlice|\*v1\.Service|ServiceCIDR)[^\n]*https://(?:10\.\d+\.\d+\.\d+|172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+|192\.168\.\d+\.\d+):443/[^\n]*(?:service-proxy-name|headless)'

  kube-proxy.log.asks-wrong-server:
    component: kube-proxy
    health: degraded
    title: kube-proxy gets a DNS or TLS error for the configured API server
    pattern: '(?:service-proxy-name|[Ff]ailed to retrieve node info)[^\n]*(?:no such host|certificate signed by unknown authority|x509)'

  kube-proxy.log.kubeconfig-broken:
    component: kube-proxy
    title: kube-proxy cannot load its kubeconfig
    pattern:
      - '/var/lib/kube-proxy/(?:kubeconfig\S*|config\S*)[^\n]{0,80}(?:no such file|cannot unmarshal|invalid|error|yaml:|permission denied)'
      - '\b(?:no such file|invalid configuration|stat|open|loading)\b[^\n]{0,80}/var/lib/kube-proxy/(?:kubeconfig|config)'
      - 'configmap \\*\"kube-proxy\\*\" not found'
      - 'kube-proxy[^\n]*(?:invalid configuration: |no configuration has been provided|[Uu]nable to load in-cluster configuration)'

  kube-proxy.log.no-kubeconfig:
    component: kube-proxy
    health: degraded
    title: kube-proxy started without a kubeconfig
    pattern: Neither kubeconfig file nor master URL was specified|Neither --kubeconfig nor --master was specified\. +Using default API client|server(?:_\w+)?\.go:\d+\] [^\n]{0,40}[Ff]alling back to in-cluster config

  kube-proxy.log.no-rules:
    component: kube-proxy
    health: degraded
    title: Service rules are missing
    in: ['*']
    pattern: iptables(?:-save)?[^\n]*grep[^\n]{0,20}(?:KUBE-S|10\.96\.0\.1)|No chain/target/match by that name[^\n]*KUBE-SERVICES|Chain KUBE-SERVICES \(0 references\)

  kube-proxy.log.node-unreachable:
    component: kube-proxy
    title: kube-proxy cannot retrieve its Node object
    in: [kube-proxy.log]
    pattern: '[Ff]ailed to retrieve node (?:info|IPs)[^\n]*dial tcp\b[^\n]*(?:no route to host|i/o timeout|network is unreachable)'

  kube-proxy.log.server-away:
    component: kube-proxy
    health: healthy
    title: kube-proxy cannot connect to the API server
    in: [kube-proxy.log]
    pattern: Get \\*"(?P<server>https://[^/"\\\s]+)/[^\n]*dial tcp\b[^\n]*(?:no route to host|i/o timeout|connection refused|network is unreachable|no such host)

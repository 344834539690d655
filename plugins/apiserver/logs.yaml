signatures:
  apiserver.join.no-signature:
    component: apiserver
    title: The cluster-info ConfigMap has no signature for the bootstrap token
    pattern: '(?:[Cc]ould not find a JWS signature in the cluster-info|does not yet contain a JWS signature|no JWS signed token in the cluster-info|cluster-info ConfigMap to receive a JWS signature)(?:[^\n]*for token ID \\*"(?P<token>[a-z0-9]{6}))?'

  apiserver.join.token-good:
    component: apiserver
    health: healthy
    title: A bootstrap token is still valid
    pattern: ^(?:[a-z0-9*x]{6}\.[a-z0-9*x]{16}|withheld)\s+(?:\d+[dhms]\S*|<forever>)\s[^\n]*(?:authentication|signing)

  apiserver.join.token-refused:
    component: apiserver
    title: Bootstrap token has expired
    pattern: '[Tt]oken id \\*"?[a-z0-9]{6}\\*"? is invalid for this cluster or it has expired|bootstrap token[^\n]*expired|[Dd]eleting expired secret \S*bootstrap-token|^(?:[a-z0-9*x]{6}\.[a-z0-9*x]{16}|withheld)\s+<invalid>\s'

  apiserver.log.aggregated:
    component: apiserver
    health: degraded
    title: Aggregated API is unavailable
    pattern: '(?P<api>v\w+\.[\w.-]+) (?:failed with|is not available|: missing content)|failing or missing response from https://\S+/apis/|[Uu]nable to retrieve the complete list of server APIs'

  apiserver.log.aggregated-down:
    component: apiserver
    health: degraded
    title: Aggregated API is not responding
    pattern:
      - '(?:v\d\w*\.[a-z][\w.-]+ failed with: |message: [\''"]?)(?:failing or missing response|endpoints for service|no response from|service/\S+ in)'
      - 'failing or missing response from https?://'
      - '^v\d\w*\.\S+\s+\S+/\S+\s+False\b'
      - '\bFalse \((?:MissingEndpoints|FailedDiscoveryCheck|ServiceNotFound|EndpointsNotFound|ServicePortError|ServiceAccessError|EndpointsAccessError)\)'
      - '[Rr]eason: +(?:FailedDiscoveryCheck|MissingEndpoints|ServiceNotFound|EndpointsNotFound)\b'

  apiserver.log.bad-flag:
    component: apiserver
    title: Unknown or invalid kube-apiserver flag
    in: [apiserver.log, controller-manager.log, scheduler.log]
    pattern: '(?:^|[FE] |Error: |failed" err=")unknown (?:shorthand )?flag: ?"?(?P<flag>\S+)|Error: invalid argument "(?P<value>[^"]*)" for "(?P<name>[^"]+)" flag|(?:admission plugin|plugin) "?(?P<plugin>\w+)"? is unknown'

  apiserver.log.bind:
    component: apiserver
    title: Port 6443 is already in use
    pattern: '[Ff]ailed to create listener: failed to listen on \S+: listen tcp (?P<addr>\S+): bind: address already in use|listen tcp \S*:6443: bind: address already in use|ERROR Port-6443\]: Port 6443 is in use'

  apiserver.log.crawling:
    component: apiserver
    health: degraded
    title: An API server request took 10 seconds or more
    pattern: '^\s*(?:Trace\[\d+\]: )?\[(?:\d+h)?\d+m[\d.]+s\] \[|Trace\[\d+\][^\n]*\(total time: \d{5,}ms\)'

  apiserver.log.encryption:
    component: apiserver
    title: Encryption configuration was rejected
    in: [apiserver.log]
    pattern: (?:encryption[- ]provider[- ]config|EncryptionConfig\w*|error while parsing file|secretbox|aescbc|aesgcm)[^\n]*(?:invalid|secret is not of the expected length|error|could not|must be|failed)

  apiserver.log.encryption-file-missing:
    component: apiserver
    title: Cannot open the encryption configuration
    pattern: (?:opening|reading|open) encryption provider configuration file[^\n]*no such file or directory|encryption-provider-config[^\n]*no such file or directory

  apiserver.log.encryption-invalid:
    component: apiserver
    title: Encryption configuration was rejected
    pattern:
      - 'error while parsing (?:encryption provider configuration )?file'
      - 'error decoding encryption provider configuration'
      - 'secret is not of the expected length'
      - '[Cc]ould not obtain secret for named key'
      - 'encryption provider configuration file \S+ is empty'
      - '(?:resources|providers)\[\d+\]\.(?:providers|secretbox|aescbc|aesgcm|kms|keys|resources)[^\n]*(?:Invalid|Required|Forbidden|Unsupported)'
      - 'EncryptionConfig\w*[^\n]*(?:unknown field|cannot unmarshal|no kind|illegal base64)'
      - 'no kind \\*"EncryptionConfig\w*'

  apiserver.log.etcd-timeout:
    component: apiserver
    health: degraded
    title: Requests to etcd time out
    pattern: 'etcdserver: request timed out|etcdserver: leader changed|context deadline exceeded.*etcd|etcd[^\n]*context deadline exceeded'

  apiserver.log.file-missing:
    component: apiserver
    title: kube-apiserver cannot open a file referenced by a flag
    in: [apiserver.log]
    pattern: '(?:command failed|Error:|error|F\d{4})[^\n]*open (?P<file>/etc/\S+?): no such file or directory'

  apiserver.log.kube-vip-forbidden:
    component: apiserver
    title: kube-vip lacks permission to acquire its lease
    pattern: 'plndr-(?:cp|svcs)-lock\\*"? is forbidden: User \\*"(?P<user>[^"\\]+)'

  apiserver.log.own-probe-unreachable:
    component: apiserver
    title: kubelet cannot reach the local API server
    in: ['*']
    pattern: '[Pp]robe (?:failed|errored)[^\n]*https://(?P<addr>[^/\s"\\]+):(?:6443|8443)/(?:livez|readyz|healthz)[^\n]*(?:no route to host|network is unreachable|i/o timeout|cannot assign requested address)'

  apiserver.log.refused:
    component: apiserver
    title: Connection refused on the API server port
    pattern: 'dial tcp (?P<addr>\S+:6443): (?:connect|getsockopt): connection refused|The connection to the server \S+ was refused|connection to the server (?P<server>\S+:6443) was refused'

  apiserver.log.sa-issuer:
    component: apiserver
    title: Service account token flags are missing
    pattern: service-account-issuer is a required flag|--service-account-(?:issuer|signing-key-file) (?:is|are) required|service-account-signing-key-file and service-account-issuer are required

  apiserver.log.start-noise:
    component: apiserver
    health: healthy
    noise: true
    title: Harmless API server startup message or warning
    in: [apiserver.log]
    pattern: '[Uu]nable to remove old endpoints from kubernetes service|(?:\b[IW]\d{4} |Warning: |\bFlag --)[^\n]*deprecated|OpenAPI AggregationController: Processing item'

  apiserver.log.webhook:
    component: apiserver
    title: Admission webhook is not responding
    pattern: 'failed calling webhook "(?P<webhook>[^"]+)"|[Ff]ailed to call webhook'

  apiserver.log.webhook-blocks-system:
    component: apiserver
    title: Admission webhook blocks system pods
    pattern: (?:mirror pod|register node|ensure lease|node lease|node status|kube-system[ /]|daemonset|coredns|calico|cilium|flannel|kube-proxy|kyverno-|gatekeeper-|cert-manager-|istiod|linkerd-|-webhook-)[^\n]*failed calling webhook

  apiserver.log.webhook-no-endpoints:
    component: apiserver
    title: Admission webhook Service has no endpoints
    pattern: failed (?:calling|to call) webhook [^\n]*no endpoints available for service \\*"(?P<service>[^"\\]+)

  apiserver.log.webhook-of-others:
    component: apiserver
    title: The failing webhook does not block objects needed to start its own pods
    in: ['*']
    pattern: failed (?:calling|to call) webhook,? \\*\"[^\"\\]*(?:ingress|cert-manager|prometheusrule|alertmanagerconfig|metallb|ipaddresspool|bgppeer|gateway|httproute|validate\.nginx|elb\.|loadbalancer|elasticsearch|kafka|postgres|longhorn|snapshot|clusterpolicy|secretstore|externalsecret)[^\"\\]*\\*\"

  apiserver.log.webhook-unreachable:
    component: apiserver
    title: Admission webhook is not responding
    pattern: 'failed (?:calling|to call) webhook[^\n]*(?:connection refused|deadline exceeded|i/o timeout|no route to host|service \\*"[^"\\]+\\*" not found|Client\.Timeout|x509|EOF|no such host|TLS handshake|the server could not find|[Uu]nable to handle the request|http: server gave)'

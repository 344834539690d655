signatures:
  firewall.log.dns-timeout:
    component: firewall
    health: degraded
    title: DNS lookups fail in pods
    in: ['*']
    pattern:
      - '(?:read|write) udp \S+->\S+:53: i/o timeout'
      - 'lookup \S+ on (?:10\.\d+\.\d+\.\d+|172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+|192\.168\.\d+\.\d+|198\.1[89]\.\d+\.\d+|\[fd[0-9a-f:]+\]):53: (?:read udp[^\n]*i/o timeout|no such host|server misbehaving)'
      - ';; connection timed out; no servers could be reached'
      - '[Tt]emporary failure in name resolution'
      - '[Cc]ould not resolve host'
      - 'plugin/errors: 2 [^\n]*i/o timeout'

  firewall.log.host-firewall-on:
    component: firewall
    health: degraded
    title: A host firewall is active
    in: [host.units]
    pattern: 'firewalld is active|firewalld\.service[^\n]*(?:loaded active|active \(running\)|enabled)|firewall-unit (?:firewalld|ufw) active|firewall-cmd (?:--|\S)|^\s*(?:running)\s*$|ufw[^\n]{0,20}Status: active|^Status: active|\bfirewalld\b|\[UFW BLOCK\]|nm-shared|IN_public_(?:allow|deny)|FWDI_public'

  firewall.log.incompatible-table:
    component: firewall
    title: iptables cannot read a table that contains native nft rules
    in: ['*']
    pattern: incompatible nft rules in the table|[Tt]able [`'\"]?\w+['\"]? is incompatible, use 'nft' tool|chain [`'\"]\S+['\"] in table [`'\"]\w+['\"] is incompatible

  firewall.log.legacy-tables:
    component: firewall
    health: degraded
    title: Rules also exist in iptables-legacy
    in: ['*']
    pattern: 'Warning: ip6?tables-legacy tables present|(?:KUBE|cali)-\S+[^\n]*\biptables-legacy|iptables-legacy(?:-save)?\b[^\n]*(?:KUBE|cali)-'

  firewall.log.service-rejected:
    component: firewall
    title: A firewall rejects traffic to a Service IP ("no route to host")
    in: ['*']
    pattern:
      - 'dial tcp {term.private-address}:443: (?:connect|getsockopt): no route to host'
      - '(?:dial|read) (?:udp|tcp) [^\n]*{term.private-address}:53: (?:connect|read): no route to host'
      - 'https://{term.private-address}:443/[^\n]*no route to host'
      - 'https://kubernetes\.default[^\n]*no route to host'
      - '[Ff]ailed to connect to {term.private-address} port 443[^\n]*No route to host'

  firewall.log.service-timeout:
    component: firewall
    health: degraded
    title: 'The IP address of the "kubernetes" Service does not respond'
    in: ['*']
    pattern:
      - 'dial tcp (?:10\.\d+\.\d+\.\d+|172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+|192\.168\.\d+\.\d+|100\.64\.\d+\.\d+|198\.1[89]\.\d+\.\d+|\[fd[0-9a-f:]+\]):443: (?:i/o timeout|(?:connect|getsockopt): connection timed out)'
      - 'https://(?:10\.\d+\.\d+\.\d+|172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+|192\.168\.\d+\.\d+|100\.64\.\d+\.\d+|198\.1[89]\.\d+\.\d+|\[fd[0-9a-f:]+\]):443/[^\n]*(?:i/o timeout|Client\.Timeout exceeded|context deadline exceeded|connection timed out)'

  firewall.log.table-missing:
    component: firewall
    title: A netfilter module is not available in the kernel
    in: ['*']
    pattern:
      - 'Cannot initialize: ip6?tables who\?'
      - 'can''t initialize ip6?tables table [`''\"]?\w+[''\"]?: (?:Table does not exist|iptables who\?|No such file|Protocol not (?:supported|available)|Module)'
      - '[Uu]nable to initialize table ''\w+'''
      - 'modprobe: (?:FATAL|ERROR|WARNING)?:? *[^\n]{0,40}[Mm]odule (?:ip6?_?tables?|ip6?table_\w+|nf_\w+|nft_\w+|xt_\w+|ip_set\w*|ebtables?\w*) not found'
      - 'could not insert ''?(?:ip6?_?table\w*|nf_\w+|nft_\w+|xt_\w+|ip_set\w*)'
      - 'Extension \w+ revision \d+ not supported, missing kernel module'
      - 'missing kernel module\?'
      - 'Perhaps ip6?tables or your kernel needs to be upgraded'

  network.bgp.bird-listens:
    component: network
    health: healthy
    title: bird is listening on port 179
    in: [cni.agent-log, calico.*-log, network.listeners]
    pattern: ':179\b.{0,60}\(\("?bird6?"?|:179\b.{0,60}\d+/bird6?\b'

  network.log.api-timeout:
    component: network
    title: Connections to the API server time out
    pattern:
      - 'dial tcp (?P<addr>\S+:6443): (?:i/o timeout|(?:connect|getsockopt): connection timed out)'
      - 'https://(?P<url>[^/\"\s]+:6443)[^\n]*(?:net/http: request canceled|Client\.Timeout exceeded|TLS handshake timeout|http2: client connection lost|context deadline exceeded|i/o timeout)'
      - 'dial tcp \S+:2380: (?:i/o timeout|(?:connect|getsockopt): (?:no route to host|connection timed out))'
      - '(?:port|:) ?(?:6443|2379|2380)[^\n]{0,40}(?:timed out|[Cc]onnection timed|filtered|No route to host)'
      - '6443/tcp +filtered'

  network.log.bad-checksum:
    component: network
    title: Encapsulated packets have a bad checksum
    in: ['*']
    pattern: 'bad udp cksum|UDP: bad checksum\. From \S+ to \S+:(?:8472|4789)'

  network.log.client-cannot-reach:
    component: network
    health: degraded
    title: 'curl, nc or wget cannot connect'
    in: ['*']
    pattern: 'curl: \((?:7|28)\) (?:Failed(?: to)? connect to|Connection timed out)[^\n]*|\bnc: connect to \S+ port \d+ \(\w+\) failed|wget: can.t connect to remote host'

  network.log.foreign-route-lost:
    component: network
    health: degraded
    title: Pod network routes disappear
    in: ['*']
    pattern: 'Removing (?:route|rule)\b|dataplane-out-of-sync|ip monitor'

  network.log.no-default-route:
    component: network
    health: degraded
    title: No default route
    pattern:
      - '[Nn]o default routes?(?: found)?\b'
      - '(?:find|get|determine|detect) (?:any |a |the )?(?:IPv[46] )?default (?:route|gateway|interface)'
      - '[Uu]nable to select an IP from default routes'
      - 'default route[^\n]{0,20}(?:not found|missing)'
      - '[Uu]nable to find default route'
      - 'address is not available[^\n]*default'
      - 'could not (?:find|get) default (?:route|gateway)'
      - 'ip route get[^\n]*unreachable'
      - 'RTNETLINK answers: Network is unreachable'

  network.log.no-route:
    component: network
    title: No route to host
    pattern: 'dial tcp \S+: (?:connect|getsockopt): (?:no route to host|network is unreachable)'

  network.log.node-ip-missing:
    component: network
    title: The kubelet node IP is not on any interface
    in: ['*']
    pattern: 'node IP: \\*\"?\S+ not found in the host''s network interfaces'

  network.log.offload-named:
    component: network
    health: degraded
    title: The output mentions checksum offload
    in: [host.units]
    pattern: 'ethtool (?:-K|--offload|-k|--show-offload) \S+|tx-checksum(?:ming|-ip-generic|-ipv4)|ChecksumOffloadBroken|FeatureDetectOverride'

  network.log.proxy:
    component: network
    title: A request to the cluster went through an HTTP proxy
    pattern: 'proxyconnect tcp:|socks connect tcp|Proxy Authentication Required|http: server gave HTTP response .*proxy|received unexpected HTTP response .*[Pp]roxy'

  network.log.rpf-loose:
    component: network
    title: Calico Felix does not accept rp_filter in loose mode
    in: ['*']
    pattern: 'RPF check is set to ''?\"?loose|set the ''?IgnoreLooseRPF'

signatures:
  kube-proxy.log.api:
    component: kube-proxy
    health: degraded
    title: kube-proxy cannot get Services from the API server
    in: [kube-proxy.log]
    pattern: Failed to watch \*v1\.(?:Service|EndpointSlice|Node)|failed to list \*v1\.(?:Service|EndpointSlice|Node)

  kube-proxy.log.conntrack:
    component: kube-proxy
    title: Permission denied setting the conntrack table size
    # Not after "Failed to set sysctl:": k3s logs it and goes on.
    pattern: '(?:^|[^ ]|[^:] |[^l]: )(?:open|write) /\S*conntrack\S*: (?:permission denied|read-only)'

  kube-proxy.log.conntrack-refused:
    component: kube-proxy
    title: kube-proxy was denied write access to conntrack limits
    pattern:
      - '(?:^|[^ ]|[^:] |[^l]: )(?:open|write) /proc/sys/net/netfilter/nf_conntrack\w*: (?:permission denied|read-only file system|operation not permitted|invalid argument)'
      - '/sys/module/nf_conntrack/parameters/hashsize: (?:permission denied|operation not (?:supported|permitted)|read-only file system)'
      - '[Cc]ould not set conntrack parameters[^\n]*(?:denied|not permitted|not supported|read-only)'
      - 'sysfs is not writable'
      - '/sys is read-only: cannot modify conntrack limits'
      - '(?:^|[^/])net/netfilter/nf_conntrack_(?:max|tcp\w+)[^\n]*(?:permission denied|operation not permitted|read-only)'

  kube-proxy.log.ipvs:
    component: kube-proxy
    health: degraded
    title: IPVS kernel modules are missing
    pattern: '[Cc]an.t use ipvs proxier|ipvs proxier.*(?:kernel modules?|not available)|required IPVS kernel modules|can.t determine whether to use ipvs proxy|IPVS proxier will not be used'

  kube-proxy.log.kernel:
    component: kube-proxy
    title: A netfilter kernel module is missing
    pattern: 'Module ip_tables not found|can.t initialize ip6?tables table|iptables: No chain/target/match by that name|[Cc]ould not fetch rule set generation id|Extension \w+ revision 0 not supported|iptables-restore: .*(?:failed|unable to)'

  kube-proxy.log.kubeconfig:
    component: kube-proxy
    health: degraded
    title: kube-proxy has no kubeconfig
    in: [kube-proxy.log]
    pattern: 'Neither --kubeconfig nor --master was specified|Falling back to in-cluster config|Using default API client|invalid configuration: no configuration has been provided'

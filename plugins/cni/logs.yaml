signatures:
  cni.calico.address-in-use:
    component: network
    title: Another Calico node is already using this IP address
    pattern: '(?:Calico )?[Nn]ode ?[''(]?\\*\"?(?P<other>[^''\"\s()]+?)\\*\"?['')]? (?:is )?already using the IPv[46] address (?P<addr>[\da-fA-F.:]+)|IPv[46] address conflict|IP address [\da-fA-F.:]+ is already in use by host '

  cni.calico.autodetected-wrong:
    component: network
    title: Calico autodetected an IP address that other nodes cannot reach
    pattern:
      - 'Using autodetected IPv[46] address on interface {term.virtual-interface}: (?P<addr>\S+)'
      - 'Using autodetected IPv[46] address (?:{term.host-only-address}/\d+ on|on interface \S+: {term.host-only-address}\b)'
      - 'IPv[46] address \S+ discovered on interface (?:docker\w*|br-\w+|virbr\w*|weave|cni\w*|flannel\S*|kube-ipvs0|nodelocaldns|cali\w+|tunl\w*|vxlan\S*|lxc\w*|lxdbr\w*|vmnet\w*|vboxnet\w*|podman\w*|zt\w+|tailscale\w*|wg\w*|dummy\w*|cilium\w*|veth\w*)'
      - 'projectcalico\.org/(?:IPv4Address|IPv4IPIPTunnelAddr)\S*:\s*"?(?:10\.0\.2\.15|172\.(?:1[7-9]|2\d|3[01])\.0\.1|192\.168\.122\.1|192\.168\.(?:99|65)\.1|10\.8[58]\.0\.1|10\.32\.0\.1|169\.254\.\d+\.\d+|10\.244\.\d+\.[01])'
      - 'BGPIPv4Address.{0,20}(?:10\.0\.2\.15|172\.(?:1[7-9]|2\d|3[01])\.0\.1|192\.168\.122\.1|192\.168\.(?:99|65)\.1|10\.8[58]\.0\.1|10\.32\.0\.1|169\.254\.\d+\.\d+|10\.244\.\d+\.[01])'

  cni.calico.bgp-down:
    component: network
    health: degraded # every start logs it; the check calico.bgp decides whether it is a failure
    title: BGP sessions are not established
    pattern: 'BIRD is not ready: BGP not established with|node-to-node mesh\s*\|\s*(?:start|wait|down|stop)\s*\||Number of node\(s\) with BGP peering established = 0'

  cni.calico.nat-address-in-use:
    component: network
    title: Two nodes picked the same bridge IP address
    pattern: is already using the IPv[46] address (?:10\.0\.2\.15|172\.(?:1[7-9]|2\d|3[01])\.0\.1|192\.168\.122\.1|192\.168\.(?:99|65)\.1|10\.8[58]\.0\.1|10\.32\.0\.1|169\.254\.\d+\.\d+|10\.244\.\d+\.[01])\b

  cni.calico.not-autodetected:
    component: network
    title: Calico IP autodetection failed
    pattern: (?:Unable to auto-detect|Couldn't autodetect) an IPv[46] address|no valid (?:host interfaces|IPv[46] addresses) found on

  cni.calico.pool-outside:
    component: network
    title: Calico IPPool is not within the cluster pod CIDR
    pattern: 'IPPool (?P<pool>\S+) is not within the platform''s configured pod network CIDR|[Cc]ould not resolve CalicoNetwork IPPool|kubeadm configuration is missing required podSubnet'

  cni.calico.typha-failed:
    component: network
    title: Felix is not connected to Typha
    pattern: '(?i:failed to connect to typha|[Cc]ould not connect to any typha|failed to (?:establish|initialise) connection to typha|connect to Typha failed|Typha connection failed)|:5473\b.{0,60}(?i:timed? ?out|filtered|refused)|5473/tcp (?:filtered|closed)'

  cni.cilium.api-by-service:
    component: cni
    title: Cilium cannot reach the API server at its Service IP
    pattern:
      - '{term.cilium-first-request}.{0,200}https://(?:10\.\d+\.\d+\.1|172\.\d+\.\d+\.1|192\.168\.\d+\.1|100\.64\.0\.1|\[fd[0-9a-f:]+\]):443\S*.{0,160}(?:i/o timeout|no route to host|connection refused|operation not permitted|network is unreachable|deadline exceeded)'
      - '(?:cilium|Cilium)\S*.{0,120}dial tcp (?P<addr>\S+:443): (?:i/o timeout|(?:connect|getsockopt): )'

  cni.cilium.no-api:
    component: cni
    title: Cilium cannot reach the API server
    pattern: '[Uu]nable to contact k8s api-server|[Uu]nable to connect to Kubernetes (?:subsystem|API)|Unable to init(?:ialize)? Kubernetes subsystem'

  cni.flannel.interface-unknown:
    component: cni
    title: Flannel cannot find its interface
    pattern: '(?:Failed to find (?:any valid )?interface|[Cc]ould not find valid interface matching|[Ff]ailed to find interface to use|error looking up interface) ?(?P<name>\S*)|[Ff]ailed to get default interface|no network interface matching'

  cni.info.no-config:
    component: cni
    title: Runtime status reports no CNI config
    in: [runtime.cri-info]
    pattern: '"lastCNILoadStatus(?:\.default)?":\s*"cni config load failed: no network config found in /etc/cni/net\.d'

  cni.log.agent-no-api:
    component: cni
    title: A CNI agent cannot reach the API server
    in: [cni.agent-log, calico.*-log]
    pattern: '(?:dial tcp (?P<addr>\S+:(?:443|6443)): (?:(?:connect|getsockopt): connection refused|i/o timeout|(?:connect|getsockopt): no route to host))'

  cni.log.bridge-not-in-foreign-dir:
    component: runtime
    title: Runtime looks for the bridge plugin outside /opt/cni/bin and cannot find it
    pattern: '[Ff]ailed to find plugin \\*["\'']bridge\\*["\''] in path \[(?P<path>/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*(?: /(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*)*)\]'

  cni.log.config-not-validated:
    component: runtime
    title: CNI config failed validation
    pattern: '[Ee]rror validating CNI config (?:list |file )?[&{]|Error validating CNI config'

  cni.log.loopback-not-in-foreign-dir:
    component: runtime
    title: Runtime looks for the loopback plugin outside /opt/cni/bin and cannot find it
    pattern: '[Ff]ailed to find plugin \\*["\'']loopback\\*["\''] in path \[(?P<path>/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*(?: /(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*)*)\]'

  cni.log.network-program-not-in-foreign-dir:
    component: runtime
    title: Runtime looks for the main network plugin outside /opt/cni/bin and cannot find it
    pattern: '[Ff]ailed to find plugin \\*["\''](?P<plugin>{term.cni-program})\\*["\''] in path \[(?P<path>/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*(?: /(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*)*)\]'

  cni.log.no-addresses:
    component: cni
    title: No IP addresses available in the pod network
    in: [kubelet.journal*, runtime.journal]
    pattern: 'no IP addresses available in range set|[Ff]ailed to request IPv?\d? ?address|no available IP'

  cni.log.no-config-in-dir:
    component: cni
    title: Runtime cannot find a CNI config
    pattern: (?i:no networks? (?:config(?:uration)?s? )?found in|No CNI conf(?:ig(?:uration)?)? file) (?:in )?(?P<dir>/etc/cni/net\.d)?

  cni.log.no-config-in-other-dir:
    component: runtime
    title: Runtime looks for CNI configs in a non-default directory
    pattern: '(?i:no networks? (?:config(?:uration)?s? )?found in|no valid networks found in|CNI conf(?:ig(?:uration)?)? (?:file|found) in) (?P<dir>/(?:[a-df-z]|e[a-su-z]|etc/(?:[abd-z]|c[a-mo-z])|etc/cni/(?:[a-mo-z]|n[a-df-z])|etc/cni/net\.d/\w)[^\s:"\\,\]]*)'

  cni.log.no-nodename:
    component: cni
    title: calico-node has not run on this node yet
    in: [kubelet.journal*, runtime.journal]
    pattern: 'stat /var/lib/calico/nodename: no such file or directory'

  cni.log.no-valid-network:
    component: runtime
    title: No valid CNI config found
    pattern: no valid networks found in (?P<dir>/\S*[a-z.])

  cni.log.no-version:
    component: runtime
    title: CNI config has no cniVersion
    pattern: 'does not support config version \\*"\\*"|invalid version \\*"\\*": the version is empty|config version \\*"\\*"|[Ff]ailed to convert major version part \\*"\\*"|\{\\*"cniVersion\\*":\\*"\\*",'

  cni.log.plugin-missing:
    component: cni
    title: CNI plugin not found
    in: [kubelet.journal*, runtime.journal]
    pattern: '[Ff]ailed to find plugin \\*"(?P<plugin>[^"\\]+)\\*" in path \[(?P<path>[^\]]*)\]'

  cni.log.plugin-not-in-foreign-dir:
    component: runtime
    title: Runtime looks for a CNI plugin outside /opt/cni/bin and cannot find it
    pattern: '[Ff]ailed to find plugin \\*["\''](?P<plugin>[^"\\\'']+)\\*["\''] in path \[(?P<path>/(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*(?: /(?:[a-np-z]|o[a-oq-z]|opt/(?:[abd-z]|c[a-mo-z]))[^ \]]*)*)\]'

  cni.log.pod-cidr:
    component: cni
    title: No pod CIDR is assigned to the node
    in: [cni.agent-log, kubelet.journal*]
    pattern: (?:node|Node) \\*"?[^" ]+\\*"? pod cidr not assigned

  cni.log.standard-plugin-missing:
    component: runtime
    title: A standard CNI plugin is missing
    pattern: '[Ff]ailed to find plugin \\*["\''](?P<plugin>(?:loopback|portmap|host-local|bandwidth|tuning|firewall|static|dhcp|sbr|vlan|ipvlan|macvlan|ptp|vrf|dummy|host-device))\\*["\''] in path|failed to delegate (?:add|del)?:? ?failed to find plugin \\*["\'']bridge'

  cni.log.token-refused:
    component: cni
    title: API server rejects the Calico CNI token
    in: ['*']
    pattern: 'error getting ClusterInformation: connection is unauthorized: Unauthorized|type=\W+calico\W.* failed \((?:add|delete)\): (?:connection is unauthorized: )?Unauthorized'

  cni.log.version:
    component: cni
    title: A CNI plugin is too old for the config
    in: [kubelet.journal*, runtime.journal]
    pattern: incompatible CNI versions; config is \\*"(?P<version>[^"\\]+)|plugin version does not allow STATUS

  cni.log.version-refused:
    component: runtime
    title: A CNI plugin does not support the config version
    pattern:
      - 'incompatible CNI versions'
      - 'cannot convert version \[[^\]]*\] to \d'
      - 'plugin version does not allow STATUS'
      - '(?:plugin|network) \S+ does not support config version \\*"[\d.]+'
      - '(?:unsupported|unknown) CNI (?:result )?(?:version|Version)'
      - 'CNI version \\*"?[\d.]+\\*"? (?:is )?not supported'
      - 'unsupported CNI result'
      - 'result type supports \[[^\]]*\] but unknown CNIVersion'
      - 'cniVersion .{0,30}(?:not supported|unsupported)'
      - 'plugin supports \[\\*"0\.1\.0'
      - '\b(?:CNI|cni)\b.{0,60}\bversion\b.{0,30}(?:not supported|unsupported|incompatible)'

  cni.multus.no-file:
    component: runtime
    title: Multus cannot find the config file for a network attachment
    pattern: (?i:err(?:or)? in getCNIConfigFromFile)|[Nn]o networks? found in /etc/cni/multus|/etc/cni/multus/net\.d\S*.{0,40}(?:no such file|not found)

  cni.text.agent-calico:
    component: network
    health: healthy
    title: The pasted text mentions the Calico agent
    pattern: \b(?:calico-(?:node|kube-controllers|typha)|tigera-operator)-[\w-]+|calico-node\b.{0,40}\b\d/\d\b|apply .{0,80}(?:calico|tigera-operator|canal)\S*\.yaml

  cni.text.agent-writes-elsewhere:
    component: network
    health: healthy
    title: A CNI agent writes its config to a non-default directory
    pattern: path:\s*"?(?P<dir>{path.kubernetes}/cni\S*|/var/lib/(?:rancher|k0s)\S*cni\S*|/var/snap/\S*cni\S*|/etc/cni/(?:[a-mo-z]|n[a-df-z])\S*|/opt/cni/(?:net|conf|etc)\S*|/var/lib/cni/(?:net\.d|conf|etc)\S*)|CNI_NET_DIR.{0,20}/(?:opt|var|etc/(?:kubernetes|cni/[a-mo-z]))\S*

  cni.text.bridge-listed:
    component: network
    health: healthy
    title: 'File listing includes the "bridge" CNI plugin'
    in: ['*']
    pattern: ^-[rwxs-]{9}[.+@]?\s+\d+\s+\S+\s+\S+\s+\d+\s.*[\s/]bridge\*?$

  cni.text.conf-dir-mount:
    component: network
    health: healthy
    title: The output shows which config directory the CNI agent uses
    pattern: ^\s*(?:-\s+)?path:\s*"?(?P<dir>/\S*(?:cni|net\.d)\S*)"?\s*$|Installing CNI config.*|Created (?P<file>/host/etc/cni/net\.d/\S+)

  cni.text.conf-dir-setting:
    component: cni
    health: healthy
    title: A non-default CNI config directory is set
    in: [runtime.config*, runtime.crio-config, runtime.cri-info, kubelet.flags, kubelet.unit-files]
    pattern:
      - '^\s*(?:conf_dir|network_dir)\s*=\s*[''"](?P<dir>/(?:[a-df-z]|e[a-su-z]|etc/(?:[abd-z]|c[a-mo-z])|etc/cni/(?:[a-mo-z]|n[a-df-z])|etc/cni/net\.d/\w)[^\s:''"\\,\]]*)[''"]'
      - '--cni-conf-dir[= ]"?/(?:[a-df-z]|e[a-su-z]|etc/(?:[abd-z]|c[a-mo-z])|etc/cni/(?:[a-mo-z]|n[a-df-z])|etc/cni/net\.d/\w)[^\s:"\\,\]]*'
      - '"(?:NetworkPluginConfDir|networkPluginConfDir|confDir)":\s*"/(?:[a-df-z]|e[a-su-z]|etc/(?:[abd-z]|c[a-mo-z])|etc/cni/(?:[a-mo-z]|n[a-df-z])|etc/cni/net\.d/\w)[^\s:"\\,\]]*'

  cni.text.conf-in-default-dir:
    component: cni
    health: healthy
    title: A CNI config exists in the default directory
    in: [cni.agent-log, cni.config]
    pattern: /etc/cni/net\.d/(?P<file>[\w.-]+\.conf(?:list)?)\b|\b(?P<name>(?:05-cilium|10-calico|10-canal|10-flannel|10-weave|00-multus|10-kuberouter|10-antrea|01-kube-ovn|10-kindnet)\.conf(?:list)?)\b

  cni.text.config-listed:
    component: network
    health: degraded
    title: File listing includes CNI configs
    pattern: ^(?:[-rwx]{10}[.+]?\s.*\s)?\d+-[a-z-]+\.conf(?:list)?(?:\s|$)

  cni.text.loopback-listed:
    component: network
    health: healthy
    title: 'File listing includes the "loopback" CNI plugin'
    in: ['*']
    pattern: ^-[rwxs-]{9}[.+@]?\s+\d+\s+\S+\s+\S+\s+\d+\s.*[\s/]loopback\*?$

  cni.text.several-nics:
    component: network
    health: healthy
    title: The pasted text mentions Vagrant or VirtualBox
    pattern: '(?i)\b(?:vagrant|virtualbox)\b'

  cni.text.tigera:
    component: network
    health: healthy
    title: The pasted text mentions the Tigera operator
    pattern: tigera|operator\.tigera\.io

terms:
  virtual-interface: 'docker\w*|br-\w+|virbr\w*|weave|cni\w*|flannel\S*|kube-ipvs0|nodelocaldns|cali\w+|tunl\w*|vxlan\S*|lxc\w*|lxdbr\w*|vmnet\w*|vboxnet\w*|podman\w*|zt\w+|tailscale\w*|wg\w*|dummy\w*|cilium\w*|veth\w*'
  cilium-first-request: '[Uu]nable to contact k8s api-server|Establishing connection to apiserver|Start hook failed|Unable to (?:initialize|connect to) Kubernetes (?:subsystem|API)|failed to start: Get|k8s-client'
  cni-program: 'calico|calico-ipam|flannel|cilium-cni|weave-net|weave-ipam|antrea|kube-ovn|aws-cni|multus|multus-shim|azure-vnet|canal|istio-cni|whereabouts|ovn-k8s-cni-overlay|kube-router'

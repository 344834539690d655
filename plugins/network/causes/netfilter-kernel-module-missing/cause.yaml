cause: netfilter-kernel-module-missing
component: firewall
title: Required netfilter kernel modules are missing
sentence: The kernel on {node} lacks a module required by kube-proxy or network plugin rules
object: {module: netfilter, actual: missing}
messages:
  - 'can''t initialize iptables table ... Table does not exist (do you need to insmod?)'
  - 'Extension ... revision 0 not supported, missing kernel module?'
  - 'Perhaps iptables or your kernel needs to be upgraded'
why: >-
  Minimal or very new kernels omit ip_tables, xt_comment, nf_conntrack or nft_fib. The modules are also missing if their
  package (linux-modules-extra) is not installed or an upgrade removed the running kernel. Rules then fail with "table
  does not exist" or "no such file or directory".
impact: kube-proxy or the CNI plugin cannot create rules and may crash. Services or pod networking fail on the node.
diagnosis: >-
  Logs show that an iptables table cannot be initialized, or that a match, target or expression cannot be loaded.
excludedBy: seen firewall.log.not-privileged
supports:
  - strong: seen firewall.log.table-missing
  - strong: seen firewall.log.match-missing
  - hint: seen firewall.log.fib-missing
contradicts:
  - strong: seen firewall.log.incompatible-table
  - moderate: seen firewall.log.legacy-tables
prior: 0.2
explains: [felix, cni, kube-proxy]
decidedBy: [host.kernel-settings, kube-proxy.log]
steps:
  - text: Try loading the netfilter modules for the running kernel.
    command: uname -r; ls /lib/modules; modprobe -a ip_tables iptable_nat xt_comment nf_conntrack nft_fib_inet
  - text: If nf_conntrack is available but not loaded, as with MicroK8s, load it now and at boot.
    command: modprobe nf_conntrack && echo nf_conntrack >> /etc/modules-load.d/nf_conntrack.conf
    risk: Loads kernel modules; nothing restarts.
  - text: If an upgrade removed the running kernel's directory from /lib/modules, drain and reboot the node.
    command: kubectl drain {node} --ignore-daemonsets --delete-emptydir-data; systemctl reboot
    risk: The node is down for a few minutes
  - text: Otherwise, install linux-modules-extra or kernel-modules-extra.
    command: apt-get install linux-modules-extra-$(uname -r) || dnf install kernel-modules-extra-$(uname -r)
  - text: >-
      If the kernel supports only nf_tables, set "mode: nftables" in the kube-proxy configuration (Kubernetes 1.31 and
      later).
    command: kubectl -n kube-system edit configmap kube-proxy && kubectl -n kube-system rollout restart daemonset kube-proxy
    risk: Services are briefly interrupted; to roll back, remove the mode setting
  - text: Verify in the kube-proxy log that rules are synced.
    command: kubectl -n kube-system logs --tail 5 -l k8s-app=kube-proxy
sources:
  - https://kubernetes.io/docs/reference/networking/virtual-ips/
  - https://wiki.nftables.org/wiki-nftables/index.php/Moving_from_iptables_to_nftables

signatures:
  firewall.log.fib-missing:
    component: firewall
    health: degraded
    title: The pasted text mentions netfilter modules
    in: [host.units]
    pattern: \bfib [sd]addr[^\n]*|CONFIG_NFT_FIB\w*|nft_fib\w*|CONFIG_(?:NETFILTER|NF|IP_NF|NFT)_\w+ is not set|linux-modules-extra

  # A unit without AF_NETLINK gets "Address family not supported".
  firewall.log.match-missing:
    component: firewall
    title: 'The kernel does not support a match, target or expression used in a firewall rule'
    in: ['*']
    pattern:
      - 'Couldn''t (?:load|find) (?:match|target) [`''](?:comment|mark|MARK|physdev|conntrack|addrtype|statistic|recent|set|MASQUERADE|multiport|rpfilter|tcp|udp|state)'''
      - 'Could not (?:fetch rule set generation id|process rule): (?:Invalid argument|No such file|(?:Operation|Protocol|Address family) not supported|Not supported)'
      - '[Ff]ailed to initialize nft: [^A]'
      - '[Cc]ache initialization failed: (?:Operation not supported|Invalid argument|Protocol not supported|No such file)'
      - '[Cc]ould not run nftables command'
      - 'iptables v\S+ \(nf_tables\): +Could not.*(?:Invalid argument|No such file|not supported)'
      - 'no support for primary IP family'
      - 'No iptables support for family.{0,16}IPv4'
      - 'nf_conntrack_max: no such file or directory'
      - 'ipset v[\d.]+: (?:Cannot open session to kernel|Kernel error received: (?:Invalid argument|.*not supported))'
      - 'iptables: No chain/target/match by that name'
      - 'Proxy exited open /proc/sys/net/netfilter/nf_conntrack\w*: no such file'

  firewall.log.not-privileged:
    component: firewall
    health: healthy
    title: 'A netfilter tool lacks privileges'
    in: ['*']
    pattern: 'Permission denied \(you must be root\)|(?:Could not process rule|[Cc]ache initialization failed|Kernel error received): Operation not permitted'

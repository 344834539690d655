cause: ipvs-modules-missing
component: kube-proxy
title: kube-proxy is in IPVS mode, but IPVS kernel modules are missing
sentence: 'kube-proxy on {node} is configured for IPVS, but the IPVS kernel modules are not loaded'
object: {module: ip_vs, actual: missing}
messages:
  - 'IPVS proxier will not be used because the following required kernel modules are not loaded'
  - 'can''t use the IPVS proxier'
why: >-
  IPVS requires ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh, nf_conntrack and ipset. Older kube-proxy versions log one warning
  and fall back to iptables; newer ones exit.
impact: >-
  Newer kube-proxy versions exit (CrashLoopBackOff), so Service rules on the node are not updated. Older versions fall
  back to iptables mode.
diagnosis: kube-proxy logged in the last 3 hours that it cannot use IPVS, and the ip_vs module is not loaded.
proof:
  all:
    - seen kube-proxy.log.ipvs-missing within 180 minutes
    - check kube-proxy.ipvs-modules is degraded or given host.module[ip_vs] is not-loaded
# 1.33 logs the IPVS error in nftables mode too, while it removes the rules of other modes.
excludedBy: kube-proxy.mode is nftables
supports:
  - strong: seen kube-proxy.log.ipvs-missing
  - moderate: seen kube-proxy.log.ipvs-preflight
  - moderate: seen kube-proxy.log.ipvs-mode and seen kube-proxy.log.fell-back
  - hint: seen kube-proxy.log.ipvs-mode
  - moderate: check kube-proxy.ipvs-modules is degraded
prior: 0.2
decidedBy: [kube-proxy.log, host.kernel-settings, kube-proxy.health]
repair:
  changes:
    - {module: ip_vs, to: present}
    - {module: ip_vs_rr, to: present}
    - {module: ip_vs_wrr, to: present}
    - {module: ip_vs_sh, to: present}
    - {module: nf_conntrack, to: present}
steps:
  - text: Check that the ip_vs and nf_conntrack modules and the ipset tool are available.
    command: lsmod | grep -E 'ip_vs|nf_conntrack'; ipset --version
  - text: Add the IPVS and nf_conntrack modules to /etc/modules-load.d/ipvs.conf and load them.
    command: printf 'ip_vs\nip_vs_rr\nip_vs_wrr\nip_vs_sh\nnf_conntrack\n' >> /etc/modules-load.d/ipvs.conf && systemctl restart systemd-modules-load
    risk: Loads kernel modules; nothing restarts.
  - text: Restart the kube-proxy pods.
    command: kubectl -n kube-system delete pod -l k8s-app=kube-proxy
    risk: Service rules are not updated for a few seconds
  - text: 'Or set mode: iptables in the kube-proxy ConfigMap.'
    command: kubectl -n kube-system edit configmap kube-proxy
sources:
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/ipvs/README.md
  - https://kubernetes.io/docs/reference/networking/virtual-ips/

checks:
  kube-proxy.ipvs-modules:
    component: kube-proxy
    title: IPVS kernel modules
    outcomes:
      - if: seen kube-proxy.log.ipvs-missing within 180 minutes and host.module[ip_vs] is not-loaded
        degraded: kube-proxy is configured for IPVS, but ip_vs is not loaded
    otherwise: {healthy: 'No missing IPVS modules reported'}

signatures:
  kube-proxy.log.fell-back:
    component: kube-proxy
    health: degraded
    title: kube-proxy fell back to iptables
    pattern: Flag proxy-mode=\"?\w*\"? unknown, assuming iptables|Unknown proxy mode \"?ipvs|falling back to iptables|[Tt]rying iptables proxier|[Uu]sing iptables [Pp]rox

  kube-proxy.log.ipvs-missing:
    component: kube-proxy
    title: kube-proxy cannot use IPVS with this kernel
    pattern:
      - 'IPVS proxier will not be used because'
      - '[Cc]an(?:''t|not) use (?:the )?(?:IPVS|ipvs) proxier'
      - '(?:IPVS|ipvs) proxier[^\n]*(?:not available|kernel modules?)'
      - '[Cc]ould not get ipvs family information'
      - 'can''t determine whether to use ipvs'
      - 'required IPVS kernel modules'
      - 'modprobe[^\n]*ip_vs[^\n]*(?:not found|[Cc]ould not open moddep|failed|FATAL|executable file)'
      - '[Mm]odule ip_vs\w* not found'
      - '(?:Failed|failed|error)[^\n]*(?:load|loading) (?:kernel )?modules?[^\n]{0,40}ip_vs\w*(?:[^\w ]|$)'
      - 'IPVS[^\n]*(?:not supported|not enabled) (?:by|in) (?:the|your) kernel'
      - 'ip_set[^\n]*(?:not found|not loaded)'
      - 'error getting ipset version'
      - '[Ff]ailed to make sure (?:ip set|IP set).*(?:not supported|not found|[Ii]nvalid argument)'
      - 'ipset[^\n]{0,40}executable file not found'

  kube-proxy.log.ipvs-mode:
    component: kube-proxy
    health: degraded
    title: kube-proxy is configured for IPVS
    in: [host.units]
    pattern: 'mode: \"?ipvs\b|--proxy-mode[= ]ipvs|Using ipvs Proxier|kube-ipvs0|\bipvsadm\b'

  kube-proxy.log.ipvs-preflight:
    component: kube-proxy
    health: degraded
    title: kubeadm warns that IPVS modules are not loaded
    in: ['*']
    pattern: RequiredIPVSKernelModulesAvailable

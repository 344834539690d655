# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  cni-directory-denied:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'cannot create regular file \W/hostbin/\S+ Permission denied'
    title: 'Cilium cannot write to {path.cni-programs}, usually because root is not its owner'
    object: {file: '{path.cni-programs}'}
    steps:
      - text: 'Make root the owner of the directory. If it already is, look for SELinux denials.'
        command: 'ls -ldZ {path.cni-programs}'
    sources: ['https://docs.cilium.io/en/stable/operations/system_requirements/']

  ipv6-disabled:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: '(?:could not add IP address|failed to add IP addr).* to \S+ permission denied|failed \(add\).*/proc/sys/net/ipv6/\S+ no such file'
    title: 'The CNI plugin configures IPv6, but IPv6 is disabled on the node'
    object: {sysctl: net.ipv6.conf.default.disable_ipv6}
    steps:
      - text: 'Enable IPv6, or remove the IPv6 range from the CNI configuration.'
        command: 'sysctl -a -r disable_ipv6; cat /proc/cmdline'
    sources: ['https://docs.kernel.org/networking/ip-sysctl.html']

  link-type-unsupported:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'failed to (?:make|create) (?P<object>veth|bridge|macvlan|ipvlan)\b.*: operation not supported'
    title: 'The {object} kernel module is not available'
    object: {module: '{object}', actual: missing}
    steps:
      - text: 'Install the modules for the running kernel. If the kernel was updated, reboot.'
        command: 'uname -r; ls /lib/modules'
    sources: ['https://www.cni.dev/plugins/current/main/bridge/']

  bridge-full:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'to bridge (?P<object>\S+): exchange full'
    title: 'The bridge {object} has reached its limit of 1023 ports'
    object: {link: '{object}', actual: full}
    steps:
      - text: 'Remove leaked veth interfaces, or run fewer pods on the node.'
    sources: ['https://www.cni.dev/plugins/current/main/bridge/']

  master-interface-missing:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'failed to lookup master \W*(?P<object>[\w.-]+)\W+Link not found'
    title: 'The master interface {object} does not exist on the node'
    object: {link: '{object}', actual: missing}
    steps:
      - text: 'Correct master in the network definition.'
        command: 'ip -br link'
    sources: ['https://www.cni.dev/plugins/current/main/macvlan/']

  flannel-host-gw-not-adjacent:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'Error adding route to .*Gw: .*network is unreachable|NAT, which is not supported by host-gw'
    title: 'The Flannel host-gw backend has no direct layer 2 path between the nodes'
    object: {setting: Backend.Type, in: net-conf.json, actual: host-gw}
    steps:
      - text: 'Select an interface in a shared subnet with --iface, or use the vxlan backend.'
    sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md']

  vxlan-module-not-found:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'FATAL: Module vxlan not found|creating device cilium_vxlan: operation not supported'
    title: 'The vxlan kernel module is not available'
    object: {module: vxlan, actual: missing}
    steps:
      - text: 'Install the modules for the running kernel. If the kernel was updated, reboot.'
        command: 'uname -r; ls /lib/modules'
    sources: ['https://docs.kernel.org/networking/vxlan.html']

  cilium-nodes-not-adjacent:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: 'route to destination (?P<object>\S+) contains gateway \S+ must be directly reachable'
    title: 'Cilium uses direct node routes, but {object} is behind a gateway'
    object: {setting: auto-direct-node-routes, in: ConfigMap cilium-config, actual: 'true'}
    steps:
      - text: 'Use tunnel routing, or disable autoDirectNodeRoutes and route the pod CIDRs in the network.'
    sources: ['https://docs.cilium.io/en/stable/network/concepts/routing/']

  cilium-routing-device-unknown:
    order: 20
    kind: failure
    in: ['*']
    component: cni
    quotes: false
    pattern: '[Uu]nable to determine direct routing device'
    title: 'Cilium cannot select an interface for direct routing'
    object: {setting: direct-routing-device, in: ConfigMap cilium-config}
    steps:
      - text: 'Make sure that devices includes the interface with the node IP address, or set direct-routing-device.'
        command: 'kubectl get nodes -o wide; ip -br address'
    sources: ['https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/']

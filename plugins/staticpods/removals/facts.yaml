# The subject is a setting in use, and the value is the last Kubernetes version that accepts it.
facts:
  kubelet.flag-until:
    type: text
    from: [kubelet.flags, kubelet.process]
    pattern: '^[^#\n]*?(?P<value>--[^#\n]+)'
    table: !file kubelet.txt
  kubelet.gate-until:
    type: text
    from: [kubelet.config, kubelet.flags, kubelet.process]
    pattern: '^[^#\n]*?(?P<value>feature-gates[= ]\S+|featureGates: *[{].*|^ +[A-Z][[:alnum:]]+: *(?:true|false))'
    table: !file feature-gates.txt
  kube-proxy.gate-until:
    type: text
    from: [preflight.control-plane]
    pattern: '^proxy-gate (?P<value>.+)'
    table: !file feature-gates.txt
  apiserver.flag-until:
    type: text
    from: [apiserver.manifest]
    section: '*/kube-apiserver.yaml'
    pattern: '^[^#\n]*?(?P<value>--[^#\n]+)'
    table: !file apiserver.txt
  apiserver.gate-until:
    type: text
    from: [apiserver.manifest]
    section: '*/kube-apiserver.yaml'
    pattern: '^[^#\n]*?(?P<value>feature-gates[= ]\S+)'
    table: !file feature-gates.txt
  controller-manager.flag-until:
    type: text
    from: [controller-manager.manifest]
    section: '*/kube-controller-manager.yaml'
    pattern: '^[^#\n]*?(?P<value>--[^#\n]+)'
    table: !file controller-manager.txt
  controller-manager.gate-until:
    type: text
    from: [controller-manager.manifest]
    section: '*/kube-controller-manager.yaml'
    pattern: '^[^#\n]*?(?P<value>feature-gates[= ]\S+)'
    table: !file feature-gates.txt
  scheduler.flag-until:
    type: text
    from: [scheduler.manifest]
    section: '*/kube-scheduler.yaml'
    pattern: '^[^#\n]*?(?P<value>--[^#\n]+)'
    table: !file scheduler.txt
  scheduler.gate-until:
    type: text
    from: [scheduler.manifest]
    section: '*/kube-scheduler.yaml'
    pattern: '^[^#\n]*?(?P<value>feature-gates[= ]\S+)'
    table: !file feature-gates.txt
  # Not in the table: kubeadm removes this flag from its own file during the upgrade to 1.35. The subject is the file.
  kubelet.pause-flag: {type: text, from: [kubelet.flags], pattern: '^[^#\n]*(?P<value>--pod-infra-container-image)'}

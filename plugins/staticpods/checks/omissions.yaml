probes:
  static-pods.omissions:
    component: static-pods
    suggest: false
    writer: root
    wave: 2
    title: kubeadm default settings missing from the configuration
    ask: kubeadm upgrade diff
    run: !file omissions.sh
    privilege: root
    kilobytes: 16

# What to ask first about a node that is not ready, or does not join.
questions:
  node-not-ready:
    order: 31
    if:
      any:
        - seen workloads.text.node-not-ready
        - seen kubelet.text.not-ready
        - seen host.log.stopped-posting
    ask: kubectl describe node NODE; ping -c 3 NODE; ssh NODE 'systemctl status {unit.kubelet} --no-pager; journalctl -u {unit.kubelet} -n 100 --no-pager'
    reason: what the node last reported, whether it is there, and what its kubelet says

  kubelet-ends:
    order: 19
    if:
      any:
        - seen kubelet.log.exited
        - seen kubelet.log.check-failed
        - seen kubelet.log.healthz-refused
        - kubelet.unit-active in [activating, failed]
    ask: journalctl -u {unit.kubelet} -n 100 --no-pager; systemctl cat {unit.kubelet}
    reason: the kubelet's last words, uncut, and what it is started with

  join-stops:
    order: 32
    if:
      any:
        - seen kubelet.text.joining
        - seen kubelet.log.crisocket-timeout
    ask: journalctl -u {unit.kubelet} -n 100 --no-pager; hostname; ls -l {path.kubernetes} {path.kubelet}/pki; kubectl get nodes,csr -o wide
    reason: why the kubelet is not let in, and whether an earlier attempt or another node of its name is in the way

  runtime-answers:
    order: 27
    if:
      any:
        - seen kubelet.log.cri-unimplemented
        - seen runtime.log.not-running
        - seen kubelet.log.runtime-socket
        - seen kubelet.log.pleg
        - seen kubelet.text.runtime-fails
    ask: journalctl -u containerd -n 100 --no-pager; containerd --version; runc --version; ctr plugins ls; grep -v '^ *#' {path.runtime-config}
    reason: whether the runtime serves the kubelet, and of which versions its parts are

signatures:
  kubelet.text.not-ready:
    component: kubelet
    health: healthy
    title: Somebody says that a node is not ready
    in: [host.units]
    pattern: '(?i)\bnot ?ready\b'

  kubelet.text.joining:
    component: kubelet
    health: healthy
    title: A node is being joined
    in: ['*']
    pattern: 'kubeadm join|TLS Bootstrap|phase (?:kubelet-start|kubelet-wait-bootstrap|control-plane-join)|(?i:(?:cannot|can''t|won''t|fails? to|unable to|not) (?:join|register))'

  kubelet.text.runtime-fails:
    component: kubelet
    health: healthy
    title: The runtime cannot make a container
    in: ['*']
    pattern: 'OCI runtime \w+ failed|failed to create (?:containerd|shim) task|container create failed|\[ERROR CRI\]'

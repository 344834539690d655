facts:
  pod.node:
    type: text
    from: [workloads.pods]
    pattern: '^(?P<subject>\S+ +\S+) +\d+/\d+ +\S+ +\d+(?: \([^)]*\))? +\S+ +\S+ +(?P<value>\S+)'
  # A crash-looping pod is also ready for a moment, so a restart in the last minute does not count.
  pod.ready:
    type: text
    from: [workloads.pods]
    pattern: '^(?P<subject>\S+ +\S+) +(?P<value>1/1|2/2|3/3|4/4|5/5|6/6) +Running +\d+(?: \((?:[6-9]\ds|\d{3}s|\d+[mhdy]\w*) ago\))? +\d'
  workloads.crashing-namespace:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<value>\S+) +(?P<subject>\S+) +\d+/\d+ +(?:Init:)?(?:(?:CrashLoopBackOff|OOMKilled|Error)\b|Running +\d+ +\(\d+m?\d*s? ago\))
  workloads.pod-count: {type: int, from: [workloads.pods], pattern: '^\S+ +\S+ +\d+/\d+ +(?P<value>\S+)', count: true}

probes:
  workloads.pods:
    component: workloads
    writer: tenant
    wave: 2
    title: Pod status from the API
    ask: kubectl get pods -A -o wide; kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done
    run: !file pods.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 8
    kilobytes: 512
    paths: [/k3s/kubectl/pods, /rke2/kubectl/pods]
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists

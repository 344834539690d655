probes:
  runtime.ctr:
    component: runtime
    suggest: false
    writer: tenant
    title: containerd container list
    ask: ctr -n k8s.io containers ls
    run: !file ctr.sh
    anyOf: [ctr]
    replaces: crictl
    commands:
      - match: 'crictl logs --tail (\d+) \$\(crictl ps -a --name ''?\^?([\w-]+)\$?''? -q \| head -n 1\)'
        replacement: 'tail -n \1 "$(ls -t /var/log/pods/*/\2/*.log | head -n 1)"'
      # Only these containers have the name of their process.
      - match: '(?<!\()crictl ps(?: -a)? --name ''?\^?(etcd|kube-[\w-]+)\$?''?(?=;|$)'
        replacement: 'pgrep -a -f "^(\S*/)?\1 "'
      - {match: '(?<!\()crictl ps(?: -a)?(?=;|$| >)', replacement: 'ctr -n k8s.io tasks ls; ls -lt /var/log/containers'}
      - {match: 'crictl images', replacement: 'ctr -n k8s.io images ls -q'}
      # ctr rejects a short name, and only a logged one is certainly in full.
      - {match: 'crictl pull (?=\{seen)', replacement: 'ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d '}
    syntax: crictl
    privilege: root
    seconds: 15
    recognize: ^TASK\s+PID\s+STATUS|^[0-9a-f]{64}\s+\d+\s+(RUNNING|STOPPED|PAUSED|UNKNOWN)

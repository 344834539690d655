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
      - match: '(?<!\()crictl ps(?: -a)? --name ''?\^?([\w{}-]+)\$?''?(?=;|$)'
        replacement: 'pgrep -a -f "^(\S*/)?\1 "'
      - {match: '(?<!\()crictl ps(?: -a)?(?=;|$| >)', replacement: 'ctr -n k8s.io tasks ls; ls -lt /var/log/containers'}
      - {match: 'crictl images', replacement: 'ctr -n k8s.io images ls -q'}
      - {match: 'crictl pull ', replacement: 'ctr -n k8s.io images pull --hosts-dir /etc/containerd/certs.d '}
      - {match: 'crictl (?:--)?version', replacement: 'ctr version'}
    syntax: crictl
    privilege: root
    seconds: 15
    recognize: ^TASK\s+PID\s+STATUS|^[0-9a-f]{64}\s+\d+\s+(RUNNING|STOPPED|PAUSED|UNKNOWN)

facts:
  kubelet.excerpt: {type: bool, from: [kubelet.journal]}

probes:
  kubelet.journal:
    component: kubelet
    writer: root
    title: kubelet log
    ask: journalctl -u {unit.kubelet} -n 100 --no-pager
    run: !file journal.sh
    privilege: root
    paths: ['/journald/k3s*', '/journald/rke2-*', /rke2/agent-logs/kubelet.log, '/*.daemon-kubelite/journal.log', '/*.daemon-k8s-dqlite/journal.log']
    syntax: journal
    seconds: 8
    kilobytes: 1024
    keep: tail
    recognize:
      - '\skubelet(\.service)?\[\d+\]: '
      - '(?:^|[^-]\s)kubelet(\.service)?: '
      - '^[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+\s+\d+ \S+\.go:\d+\](?P<foreign>.*(?:"failed complete: |[Ll]eaderelection lost|retrieving resource lock))?'
      - 'systemd(\[1\])?: (?:kubelet\.service|Unit kubelet\.service|Started (?:kubelet\.service|Kubernetes Kubelet))[: ]'
      - '^(?:Error: |")[Ff]ailed to parse kubelet flag'
      - '^\{[^\n]*"SYSLOG_IDENTIFIER":"kubelet"'

commands:
  collapsed-journal:
    run: !file collapsed-journal.sh

facts:
  host.file.changed:
    type: moment
    role: file-changed
    from: [host.changes, kube-proxy.config]
    pattern: '^(?P<value>\d\S+Z) changed (?P<subject>/.+)'

probes:
  host.changes:
    component: host
    suggest: false
    writer: root
    wave: 2
    title: Config files changed in the last week
    ask: find {path.kubernetes} /etc/containerd /etc/systemd/system -type f -mtime -7 -ls
    run: !file changes.sh
    privilege: root
    kilobytes: 16

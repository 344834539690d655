probes:
  kubelet.journal-errors:
    component: kubelet
    writer: root
    wave: 2
    title: kubelet log errors
    ask: journalctl -u {unit.kubelet} -n 100 --no-pager
    run: !file journal-errors.sh
    privilege: root
    syntax: journal
    seconds: 12
    kilobytes: 1024
    keep: tail

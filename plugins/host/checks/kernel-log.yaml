probes:
  host.kernel-log:
    component: host
    writer: root
    wave: 2
    title: Kernel log since boot
    ask: journalctl -k -b --no-pager -n 200; journalctl -b -1 -e --no-pager -n 100
    run: !file kernel-log.sh
    seconds: 8
    kilobytes: 128
    keep: tail
    anyOf: [journalctl, dmesg]
    privilege: root
    syntax: journal
    recognize: '^\[ *\d+\.\d+\] |\bkernel: '

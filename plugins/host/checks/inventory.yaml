# No rule reads these. They are compared with the last healthy check and with other nodes: state.yaml.
probes:
  host.inventory:
    component: host
    suggest: false
    writer: root
    wave: 2
    title: Tuning, packages, binaries and enabled units
    ask: sysctl -a; systemctl list-unit-files --state enabled,masked
    run: !file inventory.sh
    seconds: 8
    kilobytes: 256

  host.boots:
    component: host
    suggest: false
    writer: root
    wave: 2
    title: The kernel and its parameters, in this boot and the previous one
    ask: cat /proc/cmdline; journalctl -k -b -1 --no-pager | head -n 5
    run: !file boots.sh
    kilobytes: 8

  host.copies:
    component: host
    suggest: false
    writer: root
    wave: 2
    title: Earlier copies of configuration files
    ask: ls -d {path.runtime-settings}.* {path.kubelet-config}.* {path.kubernetes}/tmp/*
    run: !file copies.sh
    privilege: root
    syntax: yaml
    kilobytes: 128

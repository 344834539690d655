# Suggested when no cause is identified. A diagnosis does not run them: most of their output is not about Kubernetes.
probes:
  host.all-errors:
    component: host
    writer: tenant
    wave: 5
    suggest: true
    title: Errors of all services since the boot
    ask: &errors journalctl -b -p err -n 100 -o short-iso --no-pager
    run: *errors
    privilege: root
    syntax: journal

  host.recent-files:
    component: host
    writer: tenant
    wave: 5
    suggest: true
    title: Files that changed in the last two days
    ask: &files find /etc /opt /usr/local -xdev -type f -ctime -2 -printf '%CF %CH:%CM %p\n' | sort | tail -n 100
    run: *files
    privilege: root

# Suggested when no cause is identified. A diagnosis does not run it: most of its output is not about Kubernetes.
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

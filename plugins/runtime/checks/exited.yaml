probes:
  runtime.exited:
    component: runtime
    writer: tenant
    wave: 2
    title: Container exit statuses
    ask: crictl ps -a --state exited; crictl inspect $(crictl ps -a --state exited -q | head -n 1)
    run: !file exited.sh
    anyOf: [crictl]
    syntax: json
    privilege: root
    seconds: 15

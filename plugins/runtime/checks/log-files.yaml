facts:
  container.log-attempt: {type: int, from: [runtime.log-files]}

probes:
  runtime.log-files:
    component: runtime
    suggest: false
    writer: tenant
    title: Container log files
    ask: ls -ltr /var/log/containers | tail
    run: !file log-files.sh
    privilege: root
    seconds: 6
    kilobytes: 256

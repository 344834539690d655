# A workaround leaves a record on its node (app/fix/workaroundrecord.h).
checks:
  host.workarounds:
    component: host
    title: Workarounds
    outcomes:
      - if: host.workaround exists
        degraded: 'A workaround is still in place: {subject}. Repair the fault, then undo it: gordianctl fix rollback {host.workaround}'
    otherwise: {healthy: Every workaround has been undone}

facts:
  host.workaround-record: {type: text, from: [host.security], pattern: '^workaround (?P<value>\S+)$'}
  host.workaround: {type: text, from: [host.workarounds], pattern: '^\S+: (?P<subject>[a-z0-9-]+(?: \(\S+\))?) is in place, run (?P<value>[\w-]+):'}

probes:
  host.workarounds:
    component: host
    writer: root
    wave: 2
    title: Workarounds that Gordian applied
    when: host.workaround-record exists
    run: !file workarounds.sh
    ask: head /var/lib/gordian/workarounds/* /run/gordian/workarounds/*
    suggest: false
    privilege: root
    seconds: 20
    kilobytes: 32

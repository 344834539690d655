# A recovery for two loopback nodes, each of which has its own /var/lib.
commands:
  scene:
    run: set -e; cd /var/lib/scene
recoveries:
  scene:
    title: Copy the state
    effect: The newest state replaces the others.
    scripts: [scene]
    inspect: [cat labels]
    options:
      - {id: download, title: File}
      - {id: upload, title: File}
    roles:
      - {id: primary, nodes: index, highest: [index], title: 'Source {index}'}
      - {id: other, nodes: index, title: Copy}
    checks:
      - {some: broken, refuse: 'Replace {broken} first.'}
      - {some: role=other, warn: 'State {index} will be lost.'}
    steps:
      - {nodes: role, text: Stop., run: ': disrupts etcd-write; echo stop >>log', undo: echo start >>log}
      - {nodes: role=primary, text: Export., run: 'echo {index} >"$KEEP/outbox"; seq 400000 >"$KEEP/download"'}
      - {nodes: 'role=primary,option.upload', text: Take., run: 'cp -p "$KEEP/upload" uploaded'}
      - pointOfNoReturn: The state is replaced.
      - {nodes: role=other, receive: role=primary, text: Import., run: 'test ! -e obstacle; cat "$KEEP"/inbox.* >>log'}
    verify: {says: it has a log, command: 'test -s log && test -s "$KEEP/outbox"', stable: 1}

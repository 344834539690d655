# A fix with each kind of file action, and a command that waits for as long as the file "hold" exists.
probes:
  scene.config:
    component: host
    writer: root
    title: The scene
    run: cat /var/lib/scene/config.toml

facts:
  scene.switch: {type: text, from: [scene.config], pattern: 'switch = (?P<value>[a-z]+)'}

cause: scene-switch-off
component: host
title: The switch is off
sentence: The switch of the scene is off
why: It must be on.
proof: scene.switch is false
steps:
  - text: Switch it on.
sources: ['https://kubernetes.io/docs/']

fixes:
  scene-switch-on:
    causes: [scene-switch-off]
    title: Switch it on
    effect: Nothing is interrupted.
    risk: low
    actions:
      - {text: Set it., edit: /var/lib/scene/config.toml, format: toml, changes: [{set: [scene, switch], to: true}]}
      - {text: Remove the old file., setAside: /var/lib/scene/old.conf}
      - text: Count.
        run: while [ -e /var/lib/scene/hold ]; do sleep 1; done; echo 1 >/var/lib/scene/count
        was: cat /var/lib/scene/count
        undo: echo "$WAS" >/var/lib/scene/count
      - {text: Add the new file., place: /var/lib/scene/new.conf, content: new}
    verify: {command: grep -q true /var/lib/scene/config.toml, says: it is on, stable: 1, within: 10}

cause: kubelet-stopped-by-unit
component: kubelet
title: Another systemd unit stops the kubelet
sentence: '{host.kubelet-stopper} on {node} stops the kubelet'
object: {unit: '{host.kubelet-stopper}'}
messages:
  - 'Stopped kubelet: The Kubernetes Node Agent'
why: >-
  The systemd log shows which unit started just before the kubelet was stopped. While that service or its timer is
  active, the kubelet will be stopped again.
impact: The node becomes NotReady. Starting the kubelet helps only until the unit that stopped it runs again.
diagnosis: 'The kubelet is inactive, and the systemd log shows another unit starting just before the kubelet stopped.'
proof: kubelet.unit-active is inactive and host.kubelet-stopper exists
supports:
  - strong: host.kubelet-stopper exists
decidedBy: [host.units-log]
steps:
  - text: Check the commands and triggers of the unit that stops the kubelet.
    command: systemctl cat {host.kubelet-stopper}; systemctl list-timers --all
  - text: 'Disable {host.kubelet-stopper} or change it so that it does not stop the kubelet, then start the kubelet.'
    command: systemctl enable --now {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemctl.html']

facts:
  host.kubelet-stopper:
    type: text
    from: [host.units-log]
    pattern: 'Start(?:ing|ed) (?P<value>[\w@.:-]+\.service)\b[^\n]*\n(?:[^\n]*\n){0,4}?[^\n]*Stopping kubelet'

probes:
  host.units-log:
    component: host
    writer: root
    wave: 2
    title: Recent systemd unit starts and stops
    ask: journalctl -b --no-pager -o short-iso _PID=1 -n 100
    run: !file units-log.sh
    anyOf: [journalctl]
    privilege: root
    syntax: text
    kilobytes: 64
    keep: tail
    when: kubelet.unit-active is inactive

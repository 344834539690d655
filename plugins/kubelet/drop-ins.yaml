# For derived causes: a setting added to the kubelet unit that by itself keeps the kubelet down.
facts:
  kubelet.watchdog-drop-in:
    type: text
    from: [kubelet.unit-files]
    pattern: '^# /etc/systemd/system/kubelet\.service\.d/(?P<value>[\w.-]+)\n(?:(?:[^#\n].*|#(?: [^/\n].*)?)?\n)*?(?:WatchdogSec)='
  kubelet.account-drop-in:
    type: text
    from: [kubelet.unit-files]
    pattern: '^# /etc/systemd/system/kubelet\.service\.d/(?P<value>[\w.-]+)\n(?:(?:[^#\n].*|#(?: [^/\n].*)?)?\n)*?(?:User|Group)='

fixes:
  disable-kubelet-watchdog:
    causes: [derived.kubelet.unit-watchdog]
    # A later kubelet sends the heartbeat, so the watchdog kills it only when it hangs.
    if: kubelet.watchdog-drop-in exists and kubelet.version older than 1.32
    title: Disable the watchdog in the kubelet unit
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths: [/etc/systemd/system/kubelet.service.d/*.conf]
    actions:
      - edit: /etc/systemd/system/kubelet.service.d/{kubelet.watchdog-drop-in}
        format: lines
        text: Comment out WatchdogSec in the kubelet drop-in.
        changes:
          - {replace: '^(WatchdogSec)=', with: '#\1='}
      - restart-kubelet
    verify: kubelet-answers

  run-kubelet-as-root:
    causes: [derived.kubelet.unit-account]
    if: kubelet.account-drop-in exists
    title: Run the kubelet as root
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths: [/etc/systemd/system/kubelet.service.d/*.conf]
    affects: [User, Group]
    actions:
      - edit: /etc/systemd/system/kubelet.service.d/{kubelet.account-drop-in}
        format: lines
        text: Comment out User and Group in the kubelet drop-in.
        changes:
          - {replace: '^(User|Group)=', with: '#\1='}
      - restart-kubelet
    verify: kubelet-answers

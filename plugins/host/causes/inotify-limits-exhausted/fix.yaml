fixes:
  inotify-limits:
    causes: [inotify-limits-exhausted]
    title: Raise the inotify limits persistently
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - {use: set-sysctl, with: {name: fs.inotify.max_user_instances, value: '8192'}, if: 'host.sysctl[fs.inotify.max_user_instances] below 8192'}
      - {use: set-sysctl, with: {name: fs.inotify.max_user_watches, value: '1048576'}, if: 'host.sysctl[fs.inotify.max_user_watches] below 1048576'}
      - restart-kubelet
    verify: kubelet-answers

cause: inotify-limits-exhausted
component: host
title: inotify limits are exhausted
sentence: '{node} has run out of inotify instances or watches'
object:
  - {if: host.inotify-percent at least 95, sysctl: fs.inotify.max_user_instances}
  - {resource: inotify, actual: full}
messages:
  - 'failed to create fsnotify watcher: too many open files'
  - 'inotify_init: too many open files'
  - 'inotify_add_watch ... no space left on device'
  - 'Failed to allocate directory watch: Too many open files'
why: >-
  The kubelet, containerd, and many pods watch files. Once the kernel limit is reached, they fail at startup; "no space
  left on device" then refers to watches, not disk space.
impact: The kubelet, containerd, or pods fail at startup with "too many open files" or "no space left on device".
diagnosis: Logs show an inotify error in the last 30 minutes, and no disk is full.
proof: seen host.log.inotify within 30 minutes and given not host.disk-used-percent at least 98
# inotify_init(2) also fails with EMFILE at the open file limit of the process.
excludedBy: host.descriptors-percent at least 99
supports:
  - hint: seen host.log.inotify-small within 1440 minutes
  - moderate: host.inotify-percent at least 95
  - moderate: seen host.log.too-many-files within 60 minutes
  - strong: seen host.log.inotify within 10 minutes
prior: 0.15
decidedBy: [host.kernel-settings, kubelet.journal]
repair:
  changes:
    - {if: 'host.sysctl[fs.inotify.max_user_instances] below 8192', sysctl: fs.inotify.max_user_instances, to: '8192'}
    - {if: 'host.sysctl[fs.inotify.max_user_watches] below 1048576', sysctl: fs.inotify.max_user_watches, to: '1048576'}
    - {unit: '{unit.kubelet}', do: restart}
steps:
  - text: Raise the fs.inotify limits.
    command: sysctl -w fs.inotify.max_user_instances=8192 fs.inotify.max_user_watches=1048576
    risk: Uses slightly more kernel memory
  - text: Persist the limits in /etc/sysctl.d and restart the failed components.
    command: systemctl restart {unit.kubelet}
sources: [https://kind.sigs.k8s.io/docs/user/known-issues/#pod-errors-due-to-too-many-open-files]

signatures:
  host.log.inotify-small:
    component: host
    health: degraded
    title: inotify limits are at their low defaults
    in: [host.units]
    pattern: max_user_instances ?= ?128\b|max_user_watches ?= ?8192\b|user limit on the total number of inotify|ulimit

  host.log.too-many-files:
    component: host
    health: degraded
    title: Too many open files
    in: ['*']
    pattern: '[Tt]oo many open files'

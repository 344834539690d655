checks:
  runtime.deprecations:
    component: runtime
    title: containerd deprecations
    outcomes:
      - if: runtime.deprecation exists
        degraded: >-
          containerd uses a deprecated feature that a later release removes: {runtime.deprecation} (see ctr deprecations
          list)
      - {if: runtime.surroundings-looked is true, healthy: 'No deprecated containerd features are in use'}
    otherwise: {unknown: 'No data on deprecated containerd features'}

  runtime.handlers:
    component: runtime
    title: Runtime handler binaries
    outcomes:
      - if: runtime.handler-program is missing
        degraded: '{subject} is configured in containerd but missing: pods with that RuntimeClass cannot start'
      - {if: runtime.surroundings-looked is true, healthy: 'No runtime handler binaries are missing'}
    otherwise: {unknown: 'No data on runtime handler binaries'}

  runtime.left-overs:
    component: runtime
    title: dockershim leftovers
    outcomes:
      - if: runtime.left-over is /var/run/dockershim.sock and kubelet.version-minor at least 24
        degraded: '{runtime.left-over} is left over from a kubelet older than 1.24: crictl and kubeadm may try to use it first'
      - {if: runtime.surroundings-looked is true, healthy: 'No conflicting dockershim leftovers'}
    otherwise: {unknown: 'No data on dockershim leftovers'}

  runtime.mirror-files:
    component: runtime
    title: Registry hosts.toml files
    outcomes:
      - {if: runtime.mirror-file is empty, degraded: 'hosts.toml for {subject} has no "server" or "host" entry'}
      - if: runtime.mirror-file is without-scheme
        healthy: hosts.toml for {subject} has a host without https:// or http://, so containerd uses HTTPS
      - {if: runtime.surroundings-looked is true, healthy: 'No invalid hosts.toml files'}
    otherwise: {unknown: 'No data on registry hosts.toml files'}

facts:
  runtime.deprecation: {type: text, from: [runtime.surroundings], pattern: '^deprecation (?P<value>\S+)$'}
  runtime.handler-program:
    type: text
    from: [runtime.surroundings]
    pattern: ^handler-program (?P<subject>\S+) (?P<value>\S+)$
  runtime.left-over: {type: text, from: [runtime.surroundings], pattern: '^left-over (?P<value>\S+)$'}
  runtime.mirror-file:
    type: text
    from: [runtime.surroundings]
    pattern: ^mirror-file (?P<subject>\S+) (?P<value>\S+)$
  runtime.surroundings-looked: {type: bool, from: [runtime.surroundings], pattern: '^looked (?P<value>yes)$'}

probes:
  runtime.surroundings:
    component: runtime
    suggest: false
    writer: root
    title: 'Deprecated runtime features, runtime handler binaries and registry mirrors'
    ask: ctr deprecations list
    run: !file surroundings.sh
    kilobytes: 16
    privilege: root

checks:
  runtime.cri:
    component: runtime
    title: containerd CRI plugin
    showsHealth: true
    state: true
    outcomes:
      - {if: runtime.cri-plugin is error, failed: 'The containerd CRI plugin failed to load'}
      - {if: runtime.cri-disabled is true, failed: 'containerd is running with the CRI plugin disabled'}
      - {if: runtime.cri-plugin is absent, failed: 'containerd is running without the CRI plugin'}
      - {if: runtime.cri-plugin is ok or runtime.ready is true, healthy: The CRI plugin is loaded}
    otherwise: {unknown: 'CRI plugin status is unknown'}

  runtime.plugins:
    component: runtime
    title: Required containerd plugins
    outcomes:
      - {if: runtime.needed-plugin is error, failed: 'containerd plugin {subject} failed to load'}
      - {if: runtime.needed-plugin exists, healthy: 'Required containerd plugins are loaded'}
    otherwise: {unknown: 'No data on required containerd plugins'}

facts:
  runtime.cri-plugin: {type: text, from: [runtime.plugins]}
  runtime.needed-plugin:
    type: text
    from: [runtime.plugins]
    pattern: ^io\.containerd\.(?:runtime\.v2|content\.v1|metadata\.v1|gc\.v1|service\.v1|lease\.v1|sandbox\.controller\.v1|sandbox\.store\.v1)\s+(?P<subject>\S+)\s+\S+\s+(?P<value>ok|error|skip)
  runtime.snapshotter-plugin:
    type: text
    from: [runtime.plugins]
    pattern: ^io\.containerd\.snapshotter\.v1\s+(?P<subject>\S+)\s+\S+\s+(?P<value>ok|error|skip)

probes:
  runtime.plugins:
    component: runtime
    writer: root
    title: containerd plugins
    ask: ctr plugins ls
    run: ctr --connect-timeout 2s plugins ls
    anyOf: [ctr]
    syntax: crictl
    privilege: root
    seconds: 6
    kilobytes: 32
    recognize: ^io\.containerd\.\S+\s+\S+\s+\S+\s+(ok|error|skip)\s*$

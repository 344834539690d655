checks:
  kubelet.host-name:
    component: kubelet
    title: Hostname validity as a Node name
    outcomes:
      - if: host.host-name matches _ and kubelet.hostname-override does not exist
        failed: '{host.host-name} contains an underscore and is not a valid node name'
      - if: host.host-name matches "^(?:localhost.*|.*[.])$" and kubelet.hostname-override does not exist
        degraded: 'The hostname is {host.host-name}: another node with the same name would overwrite this Node object'
      - {if: host.host-name exists, healthy: 'The hostname is {host.host-name}'}
    otherwise: {unknown: 'The hostname is unknown'}

facts:
  kubelet.flags: {type: list, from: [kubelet.flags]}
  kubelet.hostname-override:
    type: text
    from: [kubelet.flags]
    pattern: --hostname-override[= ](?P<value>[^\s\"']+)

probes:
  kubelet.flags:
    component: kubelet
    suggest: false
    writer: root
    title: kubelet environment files
    ask: cat {path.kubelet-flags} /etc/default/kubelet
    run: !file flags.sh
    paths: ['*{path.kubelet-flags}', '*/etc/default/kubelet', '*/etc/sysconfig/kubelet']
    syntax: ini
    privilege: root
    seconds: 3
    kilobytes: 32
    # Its process list row shows the same flags.
    recognize: '^KUBELET_(KUBEADM|EXTRA)_ARGS=|^\s*(?:\S+ +)?\d+ [^/]*\d:\d\d +(?:/\S+/)?kubelet --'

commands:
  kubelet-flags:
    run: !file kubelet-flags.sh

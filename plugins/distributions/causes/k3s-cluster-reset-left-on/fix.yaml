# Keep the reset-flag file: otherwise, if the option is also set elsewhere, the next start resets etcd again.
facts:
  distribution.reset-key: {type: bool, from: [distribution.settings], pattern: '^cluster-reset: *"?(?P<value>true)\b'}

fixes:
  remove-k3s-cluster-reset:
    causes: [k3s-cluster-reset-left-on]
    if: distribution.reset-key[/etc/rancher/*] is true
    title: Remove cluster-reset from {subject}
    effect: The server starts normally as the only etcd member.
    risk: moderate
    interrupts: [kubelet]
    paths: [/etc/rancher/*/config.yaml, /etc/rancher/*/config.yaml.d/*]
    affects: [cluster-reset]
    actions:
      - edit: '{subject}'
        format: lines
        text: Remove the cluster-reset key.
        changes:
          - {replace: '^cluster-reset:.*'}
      - restart-kubelet
    verify:
      command: '{use:kubelet-is-up}'
      says: the server has started and keeps running
      stable: 20
      within: 180

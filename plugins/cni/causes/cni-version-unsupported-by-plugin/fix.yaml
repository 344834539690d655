fixes:
  lower-cni-version:
    causes: [cni-version-unsupported-by-plugin]
    if: cni.agent does not exist
    title: Lower cniVersion in the CNI config to {cni.newest-supported}
    effect: Running workloads are not interrupted; pods waiting for the network start.
    risk: low
    paths: ['{path.cni-config}/*']
    actions:
      - edit: '{cni.winner}'
        format: json
        changes:
          - {set: [cniVersion], to: '{cni.newest-supported}'}
        text: Set cniVersion to the latest version the plugin supports.
    verify: network-serves

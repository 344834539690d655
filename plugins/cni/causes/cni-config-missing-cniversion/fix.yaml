fixes:
  add-cni-version:
    causes: [cni-config-missing-cniversion]
    if: cni.agent does not exist
    title: Add cniVersion to the CNI configuration
    effect: Running workloads are not interrupted; pods waiting for the network start.
    risk: low
    paths: ['{path.cni-config}/*']
    actions:
      - edit: '{cni.winner}'
        format: json
        changes:
          - {set: [cniVersion], to: 0.3.1, ifMissing: true}
        text: Set cniVersion to 0.3.1, which all plugins in use support.
    verify: network-serves

remedies:
  cni-version-named:
    causes: [cni-config-missing-cniversion]
    if: cni.agent does not exist
    title: Name the cniVersion of the configuration
    effect: Nothing that runs is interrupted; pods that waited for the network start.
    risk: low
    paths: ['{path.cni-config}/*']
    actions:
      - edit: '{cni.winner}'
        format: json
        changes:
          - {set: [cniVersion], to: 0.3.1, ifMissing: true}
        text: Set cniVersion to 0.3.1, which every program in use knows.
    verify: network-serves

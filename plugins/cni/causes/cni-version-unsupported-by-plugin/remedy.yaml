remedies:
  cni-version-lower:
    causes: [cni-version-unsupported-by-plugin]
    if: cni.agent does not exist
    title: Lower the configuration's cniVersion to {cni.newest-supported}
    effect: Nothing that runs is interrupted; pods that waited for the network start.
    risk: low
    paths: ['{path.cni-config}/*']
    actions:
      - edit: '{cni.winner}'
        format: json
        changes:
          - {set: [cniVersion], to: '{cni.newest-supported}'}
        text: Set cniVersion to the newest that the program knows.
    verify: network-serves

remedies:
  cni-leftover-aside:
    causes: [leftover-cni-config]
    if: cni.config-count is 2
    title: Set {cni.winner} aside
    effect: New pods are made by the network of the other file; those that run keep theirs until they are made anew.
    risk: moderate
    interrupts: [cni]
    paths: ['{path.cni-config}/*']
    affects: ['*']
    actions:
      - setAside: '{cni.winner}'
        check: !file cni-leftover-aside-check.sh
        text: Take the file out of the folder; the next one has a program that is there.
        risk: If this network plugin enforced NetworkPolicies or encrypted traffic, new pods lose that protection.
    verify: network-serves

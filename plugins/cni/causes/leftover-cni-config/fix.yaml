fixes:
  move-leftover-cni-config:
    causes: [leftover-cni-config]
    if: cni.config-count is 2
    title: 'Move {cni.winner} to the backup directory'
    effect: 'New pods use the next CNI config in alphabetical order; running pods keep their network until they are recreated.'
    risk: moderate
    interrupts: [cni]
    paths: ['{path.cni-config}/*']
    affects: ['*']
    actions:
      - setAside: '{cni.winner}'
        check: !file cni-leftover-aside-check.sh
        text: >-
          Move the leftover file out of the CNI config directory. The next config will be used, and its plugin is
          already installed.
        risk: 'If the old network plugin enforced NetworkPolicies or encrypted traffic, new pods lose that protection.'
    verify: network-serves

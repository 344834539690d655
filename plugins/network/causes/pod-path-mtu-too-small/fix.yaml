fixes:
  lower-bridge-mtu:
    causes: [pod-path-mtu-too-small]
    if:
      all:
        - connectivity.path-mtu exists and connectivity.fitting-mtu at least 1280
        - cni.config-count is 1 and not cni.agent-network exists
        - network.bridge-name exists and network.bridge-mtu exists
    # Pods on every node must agree, or large datagrams are lost.
    alsoOn: network.bridge-name exists
    title: Lower the pod MTU to {connectivity.fitting-mtu}
    effect: No pod restarts. Connections that already hang may have to be opened again.
    risk: moderate
    paths: ['{path.cni-config}/*']
    actions:
      - text: Set the MTU for new pods.
        edit: '{cni.winner}'
        check: '[ {network.bridge-mtu} -ge {connectivity.fitting-mtu} ]'
        format: lines
        changes: [{replace: '"mtu"\s*:\s*{network.bridge-mtu}\b', with: '"mtu": {connectivity.fitting-mtu}'}]
      - {use: set-pod-mtu, with: {bridge: '{network.bridge-name}', mtu: '{connectivity.fitting-mtu}', was: '{network.bridge-mtu}'}}
    verify:
      says: a full-size packet reaches a pod on another node
      # The two pods of the measurement are on different nodes, so at least one of them is not on this one.
      command: |
        {use:pod-sandboxes}
        pid=$(sandboxes | head -n 1)
        mtu={connectivity.fitting-mtu}
        [ -z "$pid" ] || mtu=$(nsenter -t "$pid" -n ip -o link show eth0 | sed 's/.* mtu \([0-9]*\).*/\1/')
        number mtu
        for target in {all.connectivity.measuring-pod} {all.connectivity.measured-pod}; do
          nsenter -t "${pid:-$$}" -n ping -q -n -c 1 -W 2 -M do -s $((mtu - 28)) "$target" >/dev/null || { echo "$target: no reply at MTU $mtu"; exit 1; }
        done
      stable: 5
      within: 30

facts:
  connectivity.measuring-pod: {type: text, from: [connectivity.tests], pattern: '^path-mtu (?P<value>[\d.]{7,15}),[\d.]+ \d+$'}
  connectivity.measured-pod: {type: text, from: [connectivity.tests], pattern: '^path-mtu [\d.]+,(?P<value>[\d.]{7,15}) \d+$'}
  network.bridge-mtu: {type: int, from: [cni.config], pattern: '"mtu"\s*:\s*(?P<value>\d{4})\b'}

fixes:
  use-node-pod-cidr:
    causes: [pod-address-outside-cidr]
    # With a second file or a network add-on, the file may be one that should not be there at all.
    if:
      all:
        - cni.config-count is 1 and not cni.agent-network exists
        - network.bridge-subnet exists and network.bridge-name exists
        - kubelet.client-name same as network.pod-cidr-owner[*] of any node
    title: Set the subnet in the CNI configuration to the pod CIDR of the node
    effect: The pods on the node restart with new addresses, except those in the host network. Their volumes are kept.
    risk: high
    downtime: 30
    interrupts: [kubelet, cni]
    paths: ['{path.cni-config}/*']
    actions:
      - {text: 'Stop the kubelet, so that it starts no pod with the old subnet.', unit: '{unit.kubelet}', do: stop}
      - {use: readdress-pods, with: {bridge: '{network.bridge-name}'}}
      - text: Replace the subnet {network.bridge-subnet} with {other.subject}.
        edit: '{cni.winner}'
        # These belong to the old subnet, and host-local rejects them outside its range.
        check: '! grep -E ''"(gateway|gw|rangeStart|rangeEnd)"'' {cni.winner}'
        format: lines
        changes: [{replace: '"{network.bridge-subnet}"', with: '"{other.subject}"'}]
      - {text: Start the kubelet., unit: '{unit.kubelet}', do: start}
    verify:
      says: the kubelet responds, and {network.bridge-name} has an address in {other.subject}
      command: |
        {use:kubelet-is-up}
        ip -o address show dev {network.bridge-name} to {other.subject} | grep -q .
      stable: 5
      within: 90

facts:
  network.bridge-name: {type: text, from: [cni.config], pattern: '"bridge"\s*:\s*"(?P<value>\w[\w.-]{0,14})"'}
  network.bridge-subnet: {type: text, from: [cni.config], pattern: '"subnet"\s*:\s*"(?P<value>[\d.]{7,15}/\d+)"'}
  network.pod-cidr-owner: {type: text, from: [apiserver.objects], pattern: '^node (?P<value>\S+) podcidr (?P<subject>[\d.]{7,15}/\d+)$'}

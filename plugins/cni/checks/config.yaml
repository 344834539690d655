checks:
  cni.bgp-port:
    component: cni
    title: Port 179 is BIRD's
    outcomes:
      - if:
          all:
            - cni.network is calico
            - network.port-owner[179] exists
            - not network.port-owner[179] matches "^(?:bird6?|gobgpd?|calico-node)$"
        failed: '{network.port-owner} listens on 179: Calico''s BIRD cannot'
      - if: cni.network is calico and network.port-owner[179] matches "^(?:bird6?|gobgpd?|calico-node)$"
        healthy: BIRD listens
    otherwise: {unknown: 'Calico does without BGP here, or was not seen'}

  cni.bridge:
    component: cni
    title: The bridge is of the node's subnet
    outcomes:
      - if:
          all:
            - cni.network is flannel
            - network.address[cni0] matches ^\d+\.\d+
            - every network.address[cni0] differs from cni.flannel-address
        failed: cni0 does not carry {cni.flannel-address}
      - {if: 'network.address[cni0] same as cni.flannel-address', healthy: 'cni0 carries {cni.flannel-address}'}
    otherwise: {unknown: There is no bridge of Flannel}

  cni.calico-node-name:
    component: cni
    title: Calico knows the node by its name
    outcomes:
      - if: cni.network is calico and cni.agent-network is calico and cni.calico-node-name does not exist
        failed: 'There is no /var/lib/calico/nodename: calico-node has not started yet'
      - if: cni.calico-node-name differs from kubelet.client-name
        degraded: Calico calls the node {cni.calico-node-name}, the kubelet {kubelet.client-name}
      - {if: cni.calico-node-name exists, healthy: 'It is {cni.calico-node-name}'}
    otherwise: {unknown: 'The network is not Calico, or was not seen'}

  cni.config:
    component: cni
    title: A CNI configuration is there and valid
    alibi: true
    outcomes:
      - {if: cni.config-count is 0, failed: '{cni.conf-dir} holds no network configuration'}
      - {if: cni.valid is false and cni.error exists, failed: '{cni.winner} is not valid: {cni.error}'}
      - {if: cni.valid is true, healthy: '{cni.winner} is valid'}
    otherwise: {unknown: The CNI configuration was not seen}

  cni.flannel-subnet:
    component: cni
    title: Flannel has written the node's subnet
    state: true
    outcomes:
      - if: cni.network is flannel and cni.flannel-subnet does not exist
        failed: 'There is no /run/flannel/subnet.env: no pod gets an address'
      - {if: cni.flannel-subnet is true, healthy: It has}
    otherwise: {unknown: 'The network is not Flannel, or was not seen'}

  cni.folder:
    component: cni
    title: The configuration lies where the runtime reads
    outcomes:
      - if: cni.config-count is 0 and cni.elsewhere matches /
        failed: 'The runtime reads {cni.conf-dir}, the configuration is elsewhere: {cni.elsewhere}'
      - {if: cni.config-count at least 1, healthy: 'It lies in {cni.conf-dir}'}
    otherwise: {unknown: The folder was not seen}

  cni.known-version:
    component: cni
    title: Its version of CNI exists
    outcomes:
      - if: {all: [cni.version is not none, 'not cni.version in [0.1.0, 0.2.0, 0.3.0, 0.3.1, 0.4.0, 1.0.0, 1.1.0]']}
        failed: The configuration is of CNI {cni.version}, which does not exist
      - {if: cni.version is none, degraded: 'The configuration names no CNI version: 0.1.0 is taken'}
      - {if: cni.version exists, healthy: 'CNI {cni.version}'}
    otherwise: {unknown: The configuration was not seen}

  cni.leftover-links:
    component: cni
    title: No link of another network is left
    outcomes:
      - if:
          any:
            - all:
                - cni.network is calico
                - cni.link matches "^(?:flannel\.1|weave|cilium_host|cilium_vxlan|kube-bridge|antrea-gw0)$"
                - not cni.files matches canal
            - all:
                - cni.network is flannel
                - cni.link matches "^(?:weave|cilium_host|cilium_vxlan|vxlan\.calico|antrea-gw0)$"
                - not cni.files matches canal
            - all:
                - cni.network is cilium
                - cni.link matches "^(?:flannel\.1|weave|vxlan\.calico|antrea-gw0)$"
                - not cni.files matches canal
        degraded: 'The network is {cni.network}, yet {cni.link} is here: routes of both are in force'
      - {if: cni.network exists, healthy: None is}
    otherwise: {unknown: The network is not known}

  cni.one-network:
    component: cni
    title: The network is that of the other nodes
    outcomes:
      - if: cni.network differs from cni.network of most nodes
        degraded: Here it is {cni.network}, on most nodes {other.cni.network}
      - {if: cni.network same as cni.network of another node, healthy: 'It is {cni.network} everywhere'}
    otherwise: {unknown: There is nothing to compare it with}

  cni.owner:
    component: cni
    title: The configuration is of the network that runs
    outcomes:
      - if:
          any:
            - all:
                - cni.network in [calico, flannel, cilium, weave, antrea]
                - every cni.agent-network differs from cni.network
            - all:
                - cni.winner matches crio-bridge|podman|minikube|containerd-net|kindnet
                - cni.agent-network in [calico, flannel, cilium, weave, antrea]
        degraded: '{cni.winner} is of {cni.network}, but {cni.agent-network} runs here'
      - {if: cni.agent-network same as cni.network, healthy: '{cni.network} runs and its configuration wins'}
    otherwise: {unknown: Which network runs is not known}

  cni.rivals:
    component: cni
    title: Only one network is set up
    outcomes:
      - if:
          any:
            - cni.files matches calico and cni.files matches flannel
            - cni.files matches calico and cni.files matches cilium
            - cni.files matches calico and cni.files matches weave
            - cni.files matches flannel and cni.files matches cilium
            - cni.files matches flannel and cni.files matches weave
            - cni.files matches cilium and cni.files matches weave
        degraded: 'Two networks are set up: {cni.files}; {cni.winner} wins'
      - {if: cni.config-count at least 1, healthy: '{cni.winner} wins'}
    otherwise: {unknown: 'There is no configuration, or it was not seen'}

facts:
  cni.conf-dir: {type: text, from: [cni.config]}
  cni.config-count: {type: int, from: [cni.config]}
  cni.elsewhere: {type: list, from: [cni.config]}
  cni.error: {type: text, from: [cni.config]}
  cni.files: {type: list, from: [cni.config]}
  cni.name: {type: text, from: [cni.config]}
  cni.network: {type: text, from: [cni.config], title: Pod network}
  cni.plugin-types: {type: list, from: [cni.config]}
  cni.valid: {type: bool, from: [cni.config]}
  cni.version: {type: text, from: [cni.config]}
  cni.winner: {type: text, from: [cni.config]}

probes:
  cni.config:
    component: cni
    writer: root
    title: CNI configuration
    ask: ls -l {path.cni-config}; cat {path.cni-config}/*
    run: !file config.sh
    paths: ['*/etc/cni/net.d/*', '/networking/cni/*']
    syntax: json
    seconds: 6
    kilobytes: 128
    recognise: ^\s*"(cniVersion"\s*:|plugins"\s*:\s*\[)

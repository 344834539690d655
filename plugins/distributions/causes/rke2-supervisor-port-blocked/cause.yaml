cause: rke2-supervisor-port-blocked
component: firewall
title: Firewall blocks RKE2 supervisor port 9345
sentence: A firewall rule on {node} blocks port 9345 for other nodes
object:
  - {rule: '{firewall.blocks}'}
  - {rule: '9345/tcp'}
messages:
  - 'failed to get CA certs: Get "https://127.0.0.1:6444/cacerts": context deadline exceeded'
  - 'dial tcp ...:9345: connect: no route to host'
why: >-
  Agents and other servers connect to port 9345 on every start and keep a tunnel open for kubectl logs and exec. Standard Kubernetes port lists do not
  include this port. The server itself is healthy.
impact: Other nodes cannot join or start through this server. kubectl logs and exec fail for their pods.
diagnosis: The server listens on 9345, a firewall rule blocks the port, and a connection from another node fails.
proof:
  all:
    - firewall.blocks[9345] exists
    - network.port-listening[9345] exists
    - {fact: network.connection, subject: 'server *:9345', where: otherNode, in: [timed-out, refused, no-route, unreachable]}
prior: 0.5
explains: [firewall, kubelet]
decidedBy: [firewall.rules, network.connect]
steps:
  - text: Allow 9345/tcp from the other nodes in your firewall manager. The nodes reconnect automatically.
    command: ufw allow proto tcp from {your.node_address} to any port 9345
    risk: Repeat it for each source. Without one, the ports are open to everyone
sources: ['https://docs.rke2.io/install/requirements#inbound-network-rules']

checks:
  firewall.supervisor:
    component: firewall
    title: RKE2 supervisor port 9345
    outcomes:
      - if:
          all:
            - firewall.blocks[9345] exists
            - network.port-listening[9345] exists
            - {fact: network.connection, subject: 'server *:9345', where: otherNode, in: [timed-out, refused, no-route, unreachable]}
        failed: 'A process is listening on the port, but a firewall rule blocks it: {firewall.blocks}'
      - {if: 'network.port-listening[9345] exists', healthy: 'No blocked connections to port 9345 detected'}
    otherwise: {unknown: 'Nothing is listening on port 9345'}

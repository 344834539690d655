cause: k0s-konnectivity-agents-absent
component: network
title: No konnectivity agent is connected to the k0s controller
sentence: 'The API server has no tunnel to the workers: no konnectivity agent is connected'
object:
  - {if: seen network.log.tunnel-port within 3 minutes, rule: '8132/tcp', actual: unreachable}
  - {apiObject: DaemonSet kube-system/konnectivity-agent}
messages:
  - 'No agent available'
  - '"Failed to get a backend" err="No agent available"'
why: >-
  kubectl logs, kubectl exec, webhooks, and metrics use tunnels that konnectivity agents on the workers open to port 8132 on every controller. Either
  a firewall or load balancer blocks that port, or the agents are not running. The nodes stay Ready.
impact: kubectl logs, kubectl exec, webhooks, and metrics fail, while the nodes stay Ready.
diagnosis: >-
  Requests to nodes fail with "No agent available", or the konnectivity agent logs connection failures to port 8132.
supports:
  - moderate: seen network.log.no-tunnel within 3 minutes
  - moderate:
      all:
        - seen network.log.no-tunnel within 3 minutes
        - any: [seen host.text.of-k0s, seen network.log.k0s-awaits-agents within 3 minutes]
  - moderate: seen network.log.no-tunnel and seen network.log.one-controller-only
  - strong: seen network.log.tunnel-port within 3 minutes
  - strong: seen network.log.k0s-awaits-agents 3 times within 3 minutes and kubelet.started below now-10m
contradicts:
  - moderate: kubelet.started at least now-3m
prior: 0.3
explains: [network, kubelet]
decidedBy: [kubelet.journal]
steps:
  - text: On a worker, check the konnectivity-agent log for the target address and error.
    command: tail -n 5 /var/log/pods/kube-system_konnectivity-agent-*/konnectivity-agent/*.log
  - text: Open port 8132 to the workers on every controller and on the load balancer.
    command: ufw allow proto tcp from {your.node_address} to any port 8132
    risk: Repeat it for each source. Without one, the ports are open to everyone
  - text: >-
      With multiple controllers, set a load balancer in spec.api.externalAddress or enable spec.network.nodeLocalLoadBalancing. Then restart the
      konnectivity agents.
    command: k0s kubectl -n kube-system rollout restart daemonset konnectivity-agent
sources:
  - https://github.com/k0sproject/k0s/issues/5809
  - https://github.com/k0sproject/k0s/issues/5622
  - https://github.com/k0sproject/k0s/issues/6444
  - https://docs.k0sproject.io/stable/networking/

signatures:
  # Confirmed with exec; other requests end in the same message.
  network.log.no-tunnel:
    component: network
    title: The API server has no konnectivity tunnel to reach a node
    in: ['*']
    pattern: '(?::10250/(?:containerLogs|exec|attach|portForward)/|error dialing backend|failed calling webhook)[^\n]*No agent available'

  network.log.one-controller-only:
    component: network
    health: degraded
    title: konnectivity agent expects multiple controllers but always reaches the same one
    in: ['*']
    pattern: '"duplicate server" serverID=\S+ serverCount=[2-9] clientsCount=1\b'

  network.log.tunnel-port:
    component: network
    title: konnectivity agent cannot reach port 8132
    in: ['*']
    pattern: 'cannot connect once[^\n]*dial tcp \S+:8132: (?:connect: (?:no route to host|connection timed out)|i/o timeout)'

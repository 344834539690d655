cause: pod-cidr-overlaps-host-network
component: network
title: Pod or Service CIDR overlaps the node network
sentence: CIDR {subject} overlaps the node network {network.pod-range-overlap} on {node}
object:
  - {if: network.pod-range-overlap exists, resource: 'CIDR {subject}'}
  - {resource: CIDR}
messages:
  - 'dial tcp 10.96.0.1:443: i/o timeout'
why: >-
  When the ranges overlap, every node treats host IPs as pod IPs: packets to them go into the overlay, and pods may get the address of a router or
  node. Calico's default, 192.168.0.0/16, is also the typical home network range.
impact: >-
  Traffic to hosts in the overlapping range is misrouted, causing DNS, Service or API server timeouts. Pods may get the
  IP address of a node or router.
diagnosis: >-
  The pod or Service CIDR overlaps one of the node's subnets. Other signs: a log reports an overlap, or the pod CIDR is
  inside the default Service CIDR.
supports:
  - strong: seen network.log.pod-range-in-service-range
  - strong: seen network.log.pod-range-overlap
  - strong: network.pod-range-overlap exists
  - hint:
      all:
        - network.pod-range-overlap exists
        - any:
            - seen firewall.log.service-timeout
            - seen firewall.log.dns-timeout
            - seen network.log.api-timeout
            - seen network.log.no-route
contradicts:
  - moderate: seen network.log.pod-range-in-service-range and seen network.log.service-range-given
prior: 0.2
explains: [network, kubelet]
decidedBy: [network.managers, network.addresses]
steps:
  - text: Compare the node's routes with --cluster-cidr and --service-cluster-ip-range.
    command: ip route; grep -hoE -- '--(cluster-cidr|service-cluster-ip-range)=[^ ]*' {path.manifests}/*.yaml
  - text: If the cluster is new, reset it and reinitialize it with an unused range in --pod-network-cidr.
    command: kubeadm init --pod-network-cidr=10.244.0.0/16
    risk: kubeadm reset destroys the cluster
  - text: For a live Calico cluster, add a non-overlapping IPPool and disable the old one; new pods use the new pool.
    command: 'calicoctl get ippool -o yaml > /root/ippools.yaml && calicoctl create -f new-ippool.yaml && calicoctl patch ippool default-ipv4-ippool -p ''{"spec": {"disabled": true}}'''
    risk: 'Running pods are unaffected; to roll back: set "disabled" to false in the old pool and delete the new pool'
  - text: Drain the nodes one at a time to migrate the pods, then delete the old pool.
    command: kubectl drain {node} --ignore-daemonsets --delete-emptydir-data && kubectl uncordon {node}
    risk: Pods are rescheduled to other nodes
  - text: >-
      If the interface's subnet can be changed (secondary NIC, Docker bridge), change it instead of the cluster CIDR.
    command: ip -br address
    risk: Traffic on the subnet being changed is interrupted
sources:
  - https://docs.tigera.io/calico/latest/networking/ipam/migrate-pools
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/

signatures:
  network.log.pod-range-in-service-range:
    component: network
    health: degraded
    title: The pod CIDR is inside the default Service CIDR, 10.96.0.0/12
    in: ['*']
    pattern: '--pod-network-cidr[= ]10\.(?:9[6-9]|10\d|11[01])\.\d+\.\d+/|^\s*podSubnet: *\"?10\.(?:9[6-9]|10\d|11[01])\.\d+\.\d+/|cluster-cidr=10\.(?:9[6-9]|10\d|11[01])\.\d+\.\d+/'

  network.log.pod-range-overlap:
    component: network
    title: The pod CIDR overlaps another network
    in: ['*']
    pattern:
      - 'overlaps with (?:existing route|\S+ on host)'
      - '[Nn]etwork \S+/\d+ overlaps'
      - 'cidr \S+/\d+ (?:overlaps|conflicts)'

  network.log.service-range-given:
    component: network
    health: healthy
    title: The Service CIDR is set explicitly
    in: ['*']
    pattern: '--service-(?:cluster-ip-range|cidr)[= ]|^\s*serviceSubnet: '

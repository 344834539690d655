fixes:
  trust-pod-cidrs-in-firewalld:
    causes: [host-firewall-rejects-pod-to-apiserver, forward-chain-drops-pod-traffic]
    if:
      all:
        - firewall.unit[firewalld] is active
        - controller-manager.flag-cluster-cidr exists
        - apiserver.flag-service-cluster-ip-range exists
    title: Add the pod and Service CIDRs to the firewalld trusted zone
    effect: All traffic from pods is allowed; no workloads are interrupted.
    risk: high
    actions:
      - run: firewall-cmd --permanent --zone=trusted --add-source={controller-manager.flag-cluster-cidr} && firewall-cmd --zone=trusted --add-source={controller-manager.flag-cluster-cidr}
        text: Add the pod CIDR to the trusted zone.
        was: '{ firewall-cmd --permanent --zone=trusted --query-source={controller-manager.flag-cluster-cidr} || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --zone=trusted --remove-source={controller-manager.flag-cluster-cidr} && firewall-cmd --zone=trusted --remove-source={controller-manager.flag-cluster-cidr}; }'
      - run: firewall-cmd --permanent --zone=trusted --add-source={apiserver.flag-service-cluster-ip-range} && firewall-cmd --zone=trusted --add-source={apiserver.flag-service-cluster-ip-range}
        text: Add the Service CIDR to the trusted zone.
        was: '{ firewall-cmd --permanent --zone=trusted --query-source={apiserver.flag-service-cluster-ip-range} || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --zone=trusted --remove-source={apiserver.flag-service-cluster-ip-range} && firewall-cmd --zone=trusted --remove-source={apiserver.flag-service-cluster-ip-range}; }'
    verify:
      command: firewall-cmd --zone=trusted --query-source={controller-manager.flag-cluster-cidr} && firewall-cmd --zone=trusted --query-source={apiserver.flag-service-cluster-ip-range}
      says: the pod and Service CIDRs are in the firewalld trusted zone
      stable: 10
      within: 30

  open-ports-in-firewalld:
    causes: [firewall-blocks-ports, firewall-blocks-kubelet-10250]
    if: firewall.unit[firewalld] is active
    title: Open the blocked cluster ports in firewalld
    effect: The ports are opened to all source addresses, protected only by each component's own authentication.
    risk: high
    actions:
      - if: firewall.blocks[6443] exists and network.port-listening[6443] exists
        run: firewall-cmd --permanent --add-port=6443/tcp && firewall-cmd --add-port=6443/tcp
        text: Open API server port 6443 in firewalld, now and at boot.
        was: '{ firewall-cmd --permanent --query-port=6443/tcp || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --remove-port=6443/tcp && firewall-cmd --remove-port=6443/tcp; }'
      - if: firewall.blocks[2379] exists and network.port-listening[2379] exists
        run: firewall-cmd --permanent --add-port=2379/tcp && firewall-cmd --add-port=2379/tcp
        text: Open etcd port 2379 in firewalld, now and at boot.
        was: '{ firewall-cmd --permanent --query-port=2379/tcp || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --remove-port=2379/tcp && firewall-cmd --remove-port=2379/tcp; }'
      - if: firewall.blocks[2380] exists and network.port-listening[2380] exists
        run: firewall-cmd --permanent --add-port=2380/tcp && firewall-cmd --add-port=2380/tcp
        text: Open etcd peer port 2380 in firewalld, now and at boot.
        was: '{ firewall-cmd --permanent --query-port=2380/tcp || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --remove-port=2380/tcp && firewall-cmd --remove-port=2380/tcp; }'
      - if: firewall.blocks[10250] exists and network.port-listening[10250] exists
        run: firewall-cmd --permanent --add-port=10250/tcp && firewall-cmd --add-port=10250/tcp
        text: Open kubelet port 10250 in firewalld, now and at boot.
        was: '{ firewall-cmd --permanent --query-port=10250/tcp || true; } | head -n 1'
        undo: '[ "$WAS" = yes ] || { firewall-cmd --permanent --remove-port=10250/tcp && firewall-cmd --remove-port=10250/tcp; }'
    verify: cluster-ports-open

  open-ports-in-iptables:
    causes: [firewall-blocks-ports, firewall-blocks-kubelet-10250]
    if:
      all:
        - not firewall.unit[firewalld] is active
        - not firewall.ufw is active
        - firewall.blocks matches "^(?:-A |INPUT policy )"
    title: Open the cluster ports in iptables until reboot
    effect: >-
      The ports are opened to all source addresses, protected only by each component's own authentication. Also reconfigure the tool that created the
      blocking rule.
    risk: high
    actions:
      - if: firewall.policy[INPUT] is DROP
        run: iptables -C INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT 2>/dev/null || iptables -I INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
        text: Allow replies to the node's outbound connections.
        was: iptables -C INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT 2>/dev/null || iptables -D INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT'
      - if: firewall.blocks[6443] matches "^(?:-A |INPUT policy )" and network.port-listening[6443] exists
        run: iptables -C INPUT -p tcp --dport 6443 -j ACCEPT 2>/dev/null || iptables -I INPUT -p tcp --dport 6443 -j ACCEPT
        text: Allow API server port 6443 at the top of the INPUT chain.
        was: iptables -C INPUT -p tcp --dport 6443 -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C INPUT -p tcp --dport 6443 -j ACCEPT 2>/dev/null || iptables -D INPUT -p tcp --dport 6443 -j ACCEPT'
      - if: firewall.blocks[2379] matches "^(?:-A |INPUT policy )" and network.port-listening[2379] exists
        run: iptables -C INPUT -p tcp --dport 2379 -j ACCEPT 2>/dev/null || iptables -I INPUT -p tcp --dport 2379 -j ACCEPT
        text: Allow etcd port 2379 at the top of the INPUT chain.
        was: iptables -C INPUT -p tcp --dport 2379 -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C INPUT -p tcp --dport 2379 -j ACCEPT 2>/dev/null || iptables -D INPUT -p tcp --dport 2379 -j ACCEPT'
      - if: firewall.blocks[2380] matches "^(?:-A |INPUT policy )" and network.port-listening[2380] exists
        run: iptables -C INPUT -p tcp --dport 2380 -j ACCEPT 2>/dev/null || iptables -I INPUT -p tcp --dport 2380 -j ACCEPT
        text: Allow etcd peer port 2380 at the top of the INPUT chain.
        was: iptables -C INPUT -p tcp --dport 2380 -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C INPUT -p tcp --dport 2380 -j ACCEPT 2>/dev/null || iptables -D INPUT -p tcp --dport 2380 -j ACCEPT'
      - if:
          all: ['firewall.blocks[10250] matches "^(?:-A |INPUT policy )"', 'network.port-listening[10250] exists']
        run: iptables -C INPUT -p tcp --dport 10250 -j ACCEPT 2>/dev/null || iptables -I INPUT -p tcp --dport 10250 -j ACCEPT
        text: Allow kubelet port 10250 at the top of the INPUT chain.
        was: iptables -C INPUT -p tcp --dport 10250 -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C INPUT -p tcp --dport 10250 -j ACCEPT 2>/dev/null || iptables -D INPUT -p tcp --dport 10250 -j ACCEPT'
    verify: cluster-ports-open

  open-ports-in-ufw:
    causes: [firewall-blocks-ports, firewall-blocks-kubelet-10250]
    if: firewall.ufw is active and not firewall.unit[firewalld] is active
    title: Open the blocked cluster ports in ufw
    effect: The ports are opened to all source addresses, protected only by each component's own authentication.
    risk: high
    actions:
      - if: firewall.blocks[6443] exists and network.port-listening[6443] exists
        run: ufw allow 6443/tcp
        text: Open API server port 6443 in ufw, now and at boot.
        was: ufw show added | grep -c -x 'ufw allow 6443/tcp' || true
        undo: '[ "$WAS" != 0 ] || ufw delete allow 6443/tcp'
      - if: firewall.blocks[2379] exists and network.port-listening[2379] exists
        run: ufw allow 2379/tcp
        text: Open etcd port 2379 in ufw, now and at boot.
        was: ufw show added | grep -c -x 'ufw allow 2379/tcp' || true
        undo: '[ "$WAS" != 0 ] || ufw delete allow 2379/tcp'
      - if: firewall.blocks[2380] exists and network.port-listening[2380] exists
        run: ufw allow 2380/tcp
        text: Open etcd peer port 2380 in ufw, now and at boot.
        was: ufw show added | grep -c -x 'ufw allow 2380/tcp' || true
        undo: '[ "$WAS" != 0 ] || ufw delete allow 2380/tcp'
      - if: firewall.blocks[10250] exists and network.port-listening[10250] exists
        run: ufw allow 10250/tcp
        text: Open kubelet port 10250 in ufw, now and at boot.
        was: ufw show added | grep -c -x 'ufw allow 10250/tcp' || true
        undo: '[ "$WAS" != 0 ] || ufw delete allow 10250/tcp'
    verify: cluster-ports-open

verifications:
  cluster-ports-open:
    says: cluster ports accept connections on the node IP
    command: !file cluster-ports-open.sh
    stable: 15
    within: 60

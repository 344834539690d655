fixes:
  set-node-resolver:
    causes: [node-resolver-unusable]
    # Another local cache has its servers in a file of its own.
    if: not network.nameserver matches ^127\. or network.nameserver is 127.0.0.53
    title: Set a working DNS server on the node
    effect: The kubelet restarts and retries the image pulls at once. Containers keep running.
    risk: moderate
    interrupts: [kubelet]
    ask:
      id: resolver
      question: Which DNS server should the nodes use?
      candidates: ['{all.network.remote-nameserver}']
      pattern: '^(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3}$'
    actions:
      - if: not network.nameserver is 127.0.0.53
        text: Make {option.resolver} the DNS server in /etc/resolv.conf.
        risk: If NetworkManager or a DHCP client writes this file, set the server there too.
        edit: /etc/resolv.conf
        check: |
          {use:dns-answers}
          answers {option.resolver}
        format: lines
        changes:
          - {replace: '^nameserver\s', with: '# nameserver '}
          - {append: 'nameserver {option.resolver}', unless: '^nameserver\s'}
      - if: network.nameserver is 127.0.0.53
        text: Add {option.resolver} to the DNS servers of systemd-resolved.
        place: /etc/systemd/resolved.conf.d/zz-gordian.conf
        check: |
          {use:dns-answers}
          answers {option.resolver}
        content: "[Resolve]\nDNS={option.resolver}"
      - {if: network.nameserver is 127.0.0.53, text: Restart systemd-resolved., unit: systemd-resolved, do: restart}
      - restart-kubelet
      # A pod keeps the resolv.conf that it was created with.
      - use: recreate-pods
        with: {namespace: kube-system, selector: k8s-app=kube-dns}
        if: network.failing-dns-pod exists on any node
    verify:
      says: the DNS server of the node answers
      command: |
        {use:dns-answers}
        answers "$(awk '$1 == "nameserver" { print $2; exit }' /etc/resolv.conf)"
      stable: 5
      within: 30

facts:
  # It resolves external names for its node.
  network.remote-nameserver:
    type: text
    from: [connectivity.results]
    pattern: '^passed dns-upstream \S+ → (?P<value>(?:[1-9]\d?|1[013-9]\d|12[0-689]|2\d\d)(?:\.\d{1,3}){3}) udp/53$'
  # The second probe makes it absent, and not unknown, on a node without a CoreDNS log.
  network.failing-dns-pod:
    type: text
    from: [coredns.log, network.names]
    pattern: 'plugin/(?:errors: \d+ \S+ \w+|forward): (?P<value>read udp|no nameservers found)'

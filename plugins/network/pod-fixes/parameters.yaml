# These values come from nodes and become arguments for root, so each pattern admits only the expected form.
facts:
  connectivity.retests:
    type: text
    from: [connectivity.results]
    pattern: '^parameter retests (?P<value>none|(?:\+?\d+=[\d.]+=[\d.]+)+)$'
  connectivity.tunnel-entries:
    type: text
    from: [connectivity.results]
    pattern: '^parameter tunnel-entries (?P<value>(?:\+?\w[\w.-]{0,14}=[\d.]{7,15}=[0-9a-f:]{17}=[\d.]{7,15})+)$'
  connectivity.discarded-ranges:
    type: text
    from: [connectivity.results]
    pattern: '^parameter discarded-ranges (?P<value>(?:\+?[\d.]{7,15}(?:/[23]\d)?)+)$'
  connectivity.links-not-forwarding:
    type: text
    from: [connectivity.results]
    pattern: '^parameter links-not-forwarding (?P<value>(?:\+?\w[\w.-]*)+)$'
  connectivity.receiving-tunnel:
    type: text
    from: [connectivity.results]
    pattern: '^parameter receiving-tunnel (?P<value>\w[\w.-]{0,14})$'
  connectivity.fitting-mtu:
    type: int
    from: [connectivity.results]
    pattern: '^parameter fitting-mtu (?P<value>\d{4})$'

verifications:
  pods-reach-peers:
    says: the failed pod-to-pod pings succeed, except to nodes that need a fix too
    command: |
      [ {connectivity.retests} != none ] || exit 0
      echo {connectivity.retests} | tr + '\n' | while IFS='=' read -r pid from to; do
        nsenter -t "$pid" -n ping -q -n -c 1 -W 2 -I "$from" "$to" >/dev/null || { echo "$from -> $to: no reply"; exit 1; }
      done
    stable: 5
    within: 20

# calico_relations: a filter that compares Calico's resources with each other and with the nodes. Address arithmetic is IPv4 only.
calico_relations() {
  awk '
    function number(cidr,   b) { split(cidr, b, "[./]"); return ((b[1] * 256 + b[2]) * 256 + b[3]) * 256 + b[4] }
    function size(cidr,   b) { return split(cidr, b, "/") == 2 ? 2 ^ (32 - b[2]) : 1 }
    function within(inner, cidr) { return int(number(inner) / size(cidr)) == int(number(cidr) / size(cidr)) }
    function plain(list) { gsub(/^,|,$/, "", list); return list }
    function includes(set, wanted,   list, i) {
      for (i = split(plain(wanted), list, ","); i > 0; i--) if (!index(set, "," list[i] ",")) return 0
      return 1
    }
    # A selector that is more than a conjunction of simple terms counts as a match.
    function selects(selector, node,   terms, i, term, negated, found) {
      gsub(/[ "\047]/, "", selector)
      if (selector ~ /[|]|(^|[!&])[(]|projectcalico/) return 1
      for (i = split(selector, terms, "&&"); i > 0; i--) {
        term = terms[i]; negated = sub(/^!/, "", term) != sub(/!=/, "==", term)
        if (term == "all()") found = 1
        else if (term ~ /^has[(]/) found = index(labels[node], "," substr(term, 5, length(term) - 5) "=") > 0
        else if (sub(/==/, "=", term)) found = includes(labels[node], term)
        else continue
        if (found == negated) return 0
      }
      return 1
    }
    function selects_any(selector,   node) { for (node in labels) if (selects(selector, node)) return 1 }
    function pool(   name) {
      name = $2
      if ($7 != "true") print "pool", name, $3, ($4 != "Never" ? "vxlanMode=" $4 : $5 != "Never" ? "ipipMode=" $5 : "unencapsulated"), "natOutgoing=" $6
      if ($3 ~ /:/) return
      cidrs[name] = $3
      unusable[name] = $7 == "true" ? "is disabled" : $7 == "manual" ? "has assignmentMode Manual" : $8 !~ /Workload/ ? "has allowedUses " plain($8) : ""
      $1 = $2 = $3 = $4 = $5 = $6 = $7 = $8 = ""; sub(/^ +/, ""); selectors[name] = $0
    }
    function block(   name) {
      blocks++
      for (name in cidrs) if (within($2, cidrs[name])) { used[name] += size($2) - $3; return }
      if ($4 != "" && ++orphans <= 3) print "orphan-block", $2
    }
    function addresses(node,   name, why, full) {
      for (name in cidrs) {
        if (unusable[name] != "") why = why "; IPPool " name " " unusable[name]
        else if (!selects(selectors[name], node)) why = why "; IPPool " name " has nodeSelector " selectors[name]
        else if (used[name] < size(cidrs[name])) return
        else full = name " (" cidrs[name] ")"
      }
      if (full == "") report("no-pool", node, why == "" ? "no IPv4 IPPool exists" : substr(why, 3))
      else report("full-pool", node, full)
    }
    function report(kind, node, detail) {
      if (++affected[kind] <= 3) names[kind] = names[kind] "," node
      details[kind] = detail
    }
    # A second network for pod traffic is intended if other nodes are on it too, or if no node uses its InternalIP.
    function stray(node,   other, ip) {
      ip = address[node]; sub("/.*", "", ip)
      if (ip == "" || internal[node] !~ /[.]/ || includes(internal[node], ip)) return
      for (other in address) if (address[other] != address[node] && within(address[other], address[node])) return
      if (ordinary || holders[address[node]] > 1) print "stray-address", ip, node, plain(internal[node])
    }
    function peer(   part, i) {
      split($0, part, ";")
      for (i = 2; i <= 3; i++) if (!selects_any(part[i])) { unmatched = "the selector " part[i] " of BGPPeer " $2 " matches no node"; return }
      peers++
    }
    function typha() {
      if (service == "") print "typha-service does not exist"
      else if (typha_labels != "" && !includes(typha_labels, service)) print "typha-service has selector " plain(service) ", which matches no Typha pod"
      else if (!includes(ports, "calico-typha")) print "typha-service has no port named calico-typha"
    }
    $1 == "@node" { labels[$2] = $3; internal[$2] = $4; nodes[++count] = $2; address[$2] = $5; holders[$5]++; sub("/.*", "", $5); ordinary += $5 != "" && includes($4, $5) }
    $1 == "@pool" { pool(); next }
    $1 == "@block" && $2 !~ /:/ { block() }
    $1 == "@reserved" && $3 !~ /:/ { for (n in cidrs) if (size($3) >= size(cidrs[n]) && within(cidrs[n], $3)) unusable[n] = "is reserved by IPReservation " $2 }
    $1 == "@peer" { peer() }
    # The status of the DaemonSet is current only while the controller manager renews its Lease.
    $1 == "@stale" { stale = 1 }
    $1 == "agents" && !stale { desired = $4 }
    $1 == "@agent" && !agent[$2]++ { scheduled++ }
    $1 == "@typha" { typha_labels = $2 }
    $1 == "@service" { service = $2; ports = $3 }
    $1 == "@config" { configured = $2 }
    $1 == "listed" { listed[$2] = 1 }
    $0 == "setting default nodeToNodeMeshEnabled false" { meshless = 1 }
    /^[^@]/ { print }
    END {
      if (service != "" && configured !~ /^(calico-typha|none)?$/) print "typha-service is not the one that calico-config names in typha_service_name"
      if (listed["workloads"] && (configured == "calico-typha" || (configured == "" && typha_labels != ""))) { print "typha-used true"; typha() }
      if (!listed["resources"]) exit !listed["workloads"]
      for (n = 1; n <= count; n++) {
        if (labels[nodes[n]] ~ /os=windows/) continue
        # The controller has all the pods that it wants, so a selector, an affinity rule or a taint excludes this node.
        if (listed["pods"] && desired != "" && scheduled + 0 >= desired + 0 && !agent[nodes[n]]) print "unselected", nodes[n]
        else if (blocks) addresses(nodes[n])   # without blocks, another IPAM plugin is in use
        stray(nodes[n])
      }
      for (kind in names) print kind, plain(names[kind]) (affected[kind] > 3 ? ",..." : ""), details[kind]
      if (meshless && !peers && count > 1) print "no-peers", (unmatched == "" ? "no BGPPeer exists" : unmatched)
    }'
}

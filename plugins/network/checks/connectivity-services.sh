# Lists the application Services that may be tested: "service NAMESPACE/NAME ADDRESS PORT BACKEND...".
# Only web ports qualify, where an empty connection is as harmless as a tcpSocket probe.
# MySQL, for one, blocks a client after too many.
printf '%s\n' "$saved_rules" | awk '
  function after(word,    i) { for (i = 3; i < NF; i++) if ($i == word) return $(i + 1) }
  /^:(cali-p[io]-|KUBE-POD-FW-|WEAVE-NPC)/ && !policies++ { print "policy-engine active yes" }
  /^-A KUBE-SERVICES -d .* -p tcp .* cluster IP" .* -j KUBE-SVC-/ && !/"default\/kubernetes:|metric/ &&
      split(after("--comment"), name, /[":]/) {
    if (after("--dport") ~ /^(80|443|8080|8443)$/ || name[3] ~ /^(http|web|grpc)/) {
      sub("/.*", "", $4)
      services[$NF] = name[2] " " $4 " " after("--dport")
    }
  }
  /^-A KUBE-SVC-.* -j KUBE-SEP-/ { chains[$2] = chains[$2] " " $NF }
  /^-A KUBE-SEP-.* -j DNAT / { backend[$2] = after("--to-destination") }
  END {
    for (chain in services) if ((count = split(chains[chain], list, " ")) && count <= 20) {
      line = "service " services[chain]
      for (i = 1; i <= count; i++) line = line " " backend[list[i]]
      print line
    }
  }' | sort | head -n 100
# kube-network-policies decides in user space.
if read -r _ </proc/net/netfilter/nfnetlink_queue; then echo 'policy-engine active yes'; fi 2>/dev/null

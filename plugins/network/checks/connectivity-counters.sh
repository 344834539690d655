# The policy chains of a controller that is no longer installed are leftover firewall rules.
controller=''
for path in /var/log/pods/*_kube-router* /var/log/pods/*_weave-net* /var/lib/rancher/k3s; do
  [ -e "$path" ] && controller=yes
done
runs kube-router && controller=yes
# Every rule that has dropped a packet.
rule_counters() {
  rulesets -c | awk -v controller="$controller" '
    function rule(packets, text,    kind) {
      # kube-proxy rejects connections to a Service without endpoints, which is not a firewall fault.
      if (packets == 0 || chain ~ /^KUBE-(EXTERNAL-)?SERVICES/ || table ~ /kube-proxy/) return
      kind = "rule any"
      if (match(chain, /cali-fw-/)) kind = "egress " substr(chain, RSTART + RLENGTH)
      else if (match(chain, /cali-tw-/)) kind = "ingress " substr(chain, RSTART + RLENGTH)
      else if (chain ~ /cali-(po|pro)-|^WEAVE-NPC-EGRESS/) kind = "egress any"
      else if (chain ~ /cali-(pi|pri)-|^WEAVE-NPC/) kind = "ingress any"
      else if (chain ~ /^KUBE-(POD-FW|NWPLCY)-/) kind = "policy any"
      if (tolower(text) ~ /state invalid/ || (!controller && chain !~ /cali-/)) kind = "rule any"
      print packets, kind, tool, table, chain, "|", text
    }
    $1 == "tool" { tool = $2 }
    /^\*/ { table = substr($1, 2) }
    /^:/ && $2 == "DROP" { chain = substr($1, 2); rule(substr($3, 2, index($3, ":") - 2), "-P " chain " DROP") }
    /^\[.* -j (DROP|REJECT)( |$)/ { chain = $3; rule(substr($1, 2, index($1, ":") - 2), substr($0, length($1) + 2)) }
    $1 == "table" { table = $2 " " $3 }
    $1 == "chain" { chain = $2 }
    /counter packets .* (drop|reject)( |$)/ && match($0, / packets [0-9]+ bytes [0-9]+/) {
      split(substr($0, RSTART), word, " "); sub(/ packets [0-9]+ bytes [0-9]+/, ""); $1 = $1; rule(word[2], $0)
    }'
}
# Packets that a qdisc drops or holds back, and those that a filter sends elsewhere.
# Shapers and sandboxes redirect on purpose.
queue_counters() {
  queues=$(inside tc -s qdisc)
  printf '%s\n' "$queues" | awk '
    $1 == "qdisc" {
      $1 = $1
      link = $5
      sub(/ (refcnt [0-9]+|--+)/, "")
      sub(/ direct_packets_stat [0-9]+/, "")
      text = $0
    }
    $1 == "Sent" { dropped = $7 + 0 }
    $1 == "backlog" && dropped + $3 > 0 { print dropped + $3, "tc", link, text }'
  printf '%s\n' "$queues" | awk '
    $2 ~ /^(ingress|clsact)$/ { print $5, "ingress" }
    $2 == "clsact" { print $5, "egress" }
    $2 ~ /^(htb|prio)$/ { print $5, "root" }' |
    head -n 24 | while read -r link side; do
    inside tc -s filter show dev "$link" "$side" | awk -v link="$link" -v side="$side" '
        $1 == "action" {
          text = match($0, /mirred \(.* Redirect [^)]*\)/) && !/device (ifb|bwp|tap)/ ? substr($0, RSTART, RLENGTH) : ""
        }
        $1 == "Sent" && text != "" { print $4, "tc", link, "filter dev", link, side, text; text = "" }'
  done
}
kernel_counters() {
  inside grep -hs . /proc/net/dev /proc/net/snmp /proc/net/snmp6 /proc/net/netstat /proc/net/xfrm_stat | awk '
    function kernel(name, value) {
      if (value > 0 && name ~ /InEchos|ReversePath|CsumErrors|InHdrErrors|(Frag|Reasm)Fails|RcvbufErrors|ListenDrops/)
        print value, "kernel", name
    }
    match($1, /^Xfrm(In|Out)/) { if ($2 > 0) print $2, "kernel", substr($1, 1, RLENGTH); next }
    NF == 2 { kernel($1, $2); next }
    /^[A-Z][A-Za-z]*: / {
      sub(/:/, "")
      for (i = 2; i <= NF; i++) if ($i ~ /^[A-Z]/) names[i] = $1 $i; else kernel(names[i], $i)
      next
    }
    sub(/:/, " ") { print $3, "rx", $1; print $11, "tx", $1 }'
}
# counters READING: prints "READING VALUE [pod PID] NAME".
counters() {
  counted=''
  for pid in ${PODS-} 0; do
    case "$counted " in *" $pid "*) continue ;; esac
    counted="$counted $pid"
    {
      rule_counters
      queue_counters
      kernel_counters
    } 2>/dev/null |
      awk -v reading="$1" -v pid="$pid" '{ $1 = $1 (pid ? " pod " pid : ""); print reading, $0 }'
  done
  read -r uptime _ </proc/uptime
  echo "$1 ${uptime%.*}${uptime#*.} clock"
}

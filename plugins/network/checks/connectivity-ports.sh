# Compares the TCP endpoints in the rules of kube-proxy with the sockets of this node's pods, and the results of the CNI
# plugin with their addresses. No packet is sent.
{
  for process in /proc/[0-9]*; do
    read -r name <"$process/comm" && [ "$name" = pause ] && ! host_network "$process" || continue
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    for mounted in /run/netns/*; do
      [ "$process/ns/net" -ef "$mounted" ] && echo "sandbox $process/net/ ${mounted##*/}"
    done
  done
  printf '%s\n' "$saved_rules"
  grep -h . /var/lib/cni/results/*-eth0
} 2>/dev/null | awk '
  function decimal(hex,    i, n) {
    for (i = 1; i <= 4; i++) n = 16 * n + index("123456789ABCDEF", substr(hex, i, 1))
    return n
  }
  function sockets(pod, file,    line, word, end, port) {
    getline line < file
    # The kernel lists the listening sockets first.
    while ((getline line < file) > 0 && split(line, word, " ") && word[4] == "0A") {
      split(word[2], end, ":"); port = decimal(end[2])
      if (end[1] ~ /0100007F$|^0+1000000$/) port = "localhost:" port
      if (!((pod, port) in open) && length(ports[pod]) < 60) ports[pod] = ports[pod] " " port
      open[pod, port]
      # Istio and Linkerd accept connections in place of the application.
      if (port == 15006 || port == 4143) serves[pod]
    }
    close(file)
  }
  function binds(file, port,    line, word, found) {
    while ((getline line < file) > 0)
      if (split(line, word, " ") && decimal(substr(word[2], length(word[2]) - 3)) == port) found = 1
    close(file)
    return found
  }
  function field(text, key, form) {
    return match(text, key form) ? substr(text, RSTART + length(key), RLENGTH - length(key) - 1) : ""
  }
  # The result comes after the annotations of the pod, which a tenant writes.
  /^[{]"kind":"cniCacheV1"/ {
    result = $0; sub(/.*"result":[{]/, "", result)
    netns = field(result, "/netns/", "[-a-z0-9]+\""); assigned = field(result, "\"address\":\"", "[0-9.]+/")
    if (netns in actual && assigned != "" && !((netns, assigned) in holds))
      print "changed-address",
        field($0, "K8S_POD_NAMESPACE\",\"", "[-a-z0-9]+\"") "/" field($0, "K8S_POD_NAME\",\"", "[-.a-z0-9]+\""),
        assigned, actual[netns]
    next
  }
  $1 == "sandbox" {
    file = $2 "fib_trie"
    while ((getline line < file) > 0) {
      if (line !~ /host LOCAL/) { split(line, word, " "); continue }
      owner[word[2]] = $2; holds[$3, word[2]]
      # KubeVirt gives the address to its virtual machine, and keeps a link-local one.
      if (word[2] !~ /^(127|169\.254)\./) actual[$3] = word[2]
    }
    close(file); sockets($2, $2 "tcp"); sockets($2, $2 "tcp6")
  }
  /^-A KUBE-SEP-.* -p (tcp|udp) .* -j DNAT / && !/kube-dns/ && split($NF, target, ":") && target[1] in owner &&
      match($0, /"[-a-z0-9]+\/[-a-z0-9]+/) {
    pod = owner[target[1]]
    # Media servers open UDP ports on demand, so it takes a TCP socket with the same number to show a mistake.
    if (/ -p udp /) {
      if ((pod, target[2]) in open && !binds(pod "udp", target[2]) && !binds(pod "udp6", target[2]))
        closed[pod] = substr($0, RSTART + 1, RLENGTH - 1) " " target[2] "/UDP TCP"
      next
    }
    # Charts often declare a metrics port that is turned off.
    if ((pod, target[2]) in open || /metric/) serves[pod]
    else closed[pod] = substr($0, RSTART + 1, RLENGTH - 1) " " target[2]
  }
  END {
    for (pod in closed) if (!(pod in serves) && ports[pod] != "") print "closed", closed[pod] ports[pod]
    for (pod in serves) { print "open yes"; break }
  }'

# Sets $voters to their client URLs, the leader last. Exits unless every member responds.
find_voters() {
  status=$(etcdctl endpoint status --cluster -w fields 2>/dev/null) || {
    echo 'an etcd member does not respond: restore it first'
    exit 1
  }
  voters=$(printf '%s\n' "$status" | tr -d '"' | awk '
        $1 == "MemberID" { id = "id" $3 }
        $1 == "Leader" { leader = "id" $3 }
        $1 == "IsLearner" { learner = $3 }
        $1 == "Endpoint" && learner != "true" && !listed[id]++ { if (id == leader) last = $3; else print $3 }
        END { if (last == "") exit 1; print last }') && [ -n "$voters" ] || {
    echo 'etcd has no leader: restore its quorum first'
    exit 1
  }
}

# k3s has no etcdctl, and many releases disable the etcd JSON gateway. The peer port serves the member list, even
# without a quorum.
if [ -f "$ROOT{path.data}/server/db/etcd/config" ] &&
  [ -r "$ROOT{path.data}/server/tls/etcd/peer-server-client.key" ] && have curl; then
  peer() {
    at=${1#https://}
    case $at in '' | *[!][A-Za-z0-9.:-]*) return 1 ;; esac
    curl -sSf -g -k --http1.1 --noproxy '*' --connect-timeout 2 --max-time 3 \
      --cert "$ROOT{path.data}/server/tls/etcd/peer-server-client.crt" \
      --key "$ROOT{path.data}/server/tls/etcd/peer-server-client.key" "https://$at/$2"
  }
  setting u listen-peer-urls: "$ROOT{path.data}/server/db/etcd/config"
  list=$(peer "${u%%,*}" members) || exit 1
  section members
  printf '{"members":%s}\n' "$list"
  section peers
  voters=0 votes=0 answering=0
  while [ "${list#*'"peerURLs":["'}" != "$list" ]; do
    list=${list#*'"peerURLs":["'}
    u=${list%%\"*}
    case ${list%%\}*} in *'"isLearner":true'*) vote=0 ;; *) vote=1 ;; esac
    number voters votes answering vote
    voters=$((voters + vote))
    if peer "$u" version >/dev/null 2>&1; then
      echo "member $u answers"
      answering=$((answering + 1)) votes=$((votes + vote))
    else
      echo "member $u is silent"
    fi
  done
  echo "members that answer: $answering"
  if [ $((2 * votes)) -gt "$voters" ]; then echo 'majority of voters: yes'; else echo 'majority of voters: no'; fi
  exit 0
fi

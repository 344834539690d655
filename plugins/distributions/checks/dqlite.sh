locks={path.dqlite}
locks=$ROOT${locks%/kubernetes/backend}/lock
# Workers and etcd-backed clusters keep dqlite files but do not run dqlite.
[ -f "$ROOT{path.dqlite}/cluster.yaml" ] && [ -e "$locks/ha-cluster" ] &&
  [ ! -e "$locks/no-k8s-dqlite" ] || na no-dqlite-here
voters=0 open=0 address='' role=''
member() {
  case $address in '' | *[!]A-Za-z0-9.:[-]*) return ;; esac
  [ "$role" = 0 ] || {
    echo "reserve $address"
    return
  }
  # Not HTTP: only the connection matters.
  took=$(curl -s -g --noproxy '*' --max-time 2 -o /dev/null -w '%{time_connect}' "http://$address/")
  number voters open
  voters=$((voters + 1))
  case $took in
  *[1-9]*)
    open=$((open + 1))
    echo "voter $address open"
    ;;
  *) echo "voter $address closed" ;;
  esac
}
line() {
  if [ "$1" = - ]; then
    member
    address='' role=''
    shift
  fi
  case $1 in
  Address:)
    address=${2#[\"\']}
    address=${address%[\"\']}
    ;;
  Role:) role=$2 ;;
  esac
}
rows line "$(grep -E '^[- ] (Address|ID|Role):' "$ROOT{path.dqlite}/cluster.yaml")"
member
number voters open
[ "$voters" != 0 ] || exit 0
if [ $((2 * open)) -gt "$voters" ]; then
  echo "majority yes $open of $voters"
else
  echo "majority no $open of $voters"
fi

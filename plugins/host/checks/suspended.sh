for f in $(grep -ls '^State:.[Tt]' "$ROOT"/proc/[0-9]*/status); do
  name='' state='' owner='' number=''
  while read -r key value rest; do
    case $key in
    Name:) name=$value ;;
    State:) state="$value $rest" ;;
    Pid:) number=$value ;;
    Uid:)
      owner=$value
      break
      ;;
    esac
  done <"$f"
  # Any user can name a process "kubelet".
  [ "$owner" = 0 ] && host_network "${f%/status}" || continue
  case $name in
  containerd | crio) of=runtime ;;
  k3s | k3s-server | k3s-agent | rke2 | k0s | kubelite) of=kubelet ;;
  kube-controller) of=controller-manager ;;
  kube-apiserver | kube-scheduler) of=${name#kube-} ;;
  kubelet | etcd | kube-proxy) of=$name ;;
  *) continue ;;
  esac
  echo "$of: process $number ($name) is in state $state"
done 2>/dev/null
on_etcd_data() { case $ROW in *" {path.etcd-data}/"*) printf 'lock %s\n' "$ROW" ;; esac }
[ -n "$ROOT" ] || ! have lslocks || rows on_etcd_data "$(lslocks -rnu -o PID,COMMAND,PATH)"
true

# knock HOST:PORT: sets $state to the connection result.
# shellcheck disable=SC2034
knock() {
  said=$(curl -s -g --noproxy '*' --connect-timeout 3 --max-time 4 -o /dev/null -w '%{time_connect}' "http://$1/")
  case $?:$said in
  6:*) state=unresolved ;;
  7:*) state=closed ;;
  28:0.000 | 28:0.000000) state=silent ;;
  *) state=open ;;
  esac
}

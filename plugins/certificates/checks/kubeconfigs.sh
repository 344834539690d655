{use:certificate-context}

certs "$ROOT{path.ca-cert}" "$ROOT{path.apiserver-cert}"
fields() {
  exec grep -E \
    '^ *(- )?(server|certificate-authority|certificate-authority-data|client-certificate|client-certificate-data|tls-server-name|proxy-url|command|as|current-context|user|name):' "$@"
}
own() { case $ROW in "$f":*) printf '%s\n' "${ROW#"$f":}" ;; esac }
set -- "$ROOT"{path.kubernetes}/*.conf "$ROOT"/root/.kube/config
all=$(fields -s -H "$@")
for f; do
  [ -r "$f" ] || continue
  section "${f#"$ROOT"}"
  rows own "$all"
done
login=${SUDO_USER:-root} home=/root mine=
if [ "$login" != root ]; then
  home=$(getent passwd "$login")
  home=${home%:*}
  home=${home##*:}
fi
for d in "$ROOT"/home/*/; do
  f=${d}.kube/config
  [ -f "$f" ] || continue
  section "${f#"$ROOT"}"
  text=$(theirs "$d" head -c 65536 "$f" | fields -)
  printf '%s\n' "$text"
  [ "$d" != "$ROOT$home/" ] || mine=$text
done

# The kubeconfig of the account that Gordian logged in with, and that of root.
admin=$ROOT{path.kubernetes}/admin.conf
[ -r "$admin" ] || exit 0
section operator
field() {
  [ "$1" != - ] || shift
  case $1:${2:+value} in
  server::*) server=$2 entries=${entries}s ;;
  certificate-authority-data::*) ca=$2 ;;
  client-certificate-data::*) client=$2 ;;
  user::value) user=$2 ;;
  user::) entries=${entries}u ;;
  tls-server-name::* | proxy-url::* | command::* | as::*) entries=other ;;
  esac
}
parse() {
  server='' ca='' client='' user='' entries=
  rows field "$1"
}
f=$admin
parse "$(rows own "$all")"
admin_server=$server admin_ca=$ca admin_client=$client admin_user=$user
# The client writes its cache only while it works, and removing the file changes the directory after that.
absent() {
  state=absent
  if theirs "$dir" grep -qs KUBECONFIG "$dir/.bashrc" "$dir/.bash_profile" "$dir/.profile" "$dir/.zshrc" \
    "$ROOT/etc/environment" "$ROOT"/etc/profile.d/*; then
    state=elsewhere
  elif [ -n "$(theirs "$dir" find "$dir/.kube/cache" -type f -mtime -7 2>/dev/null)" ] &&
    [ -z "$(theirs "$dir" find "$dir/.kube/cache" -type f -newer "$dir/.kube" 2>/dev/null)" ]; then
    state=removed
  fi
}
# A copy has one cluster and the identity of admin.conf. With another CA, only its server shows that it is for this one.
compare() {
  case $entries:$user in "su:$admin_user") ;; *) client= ;; esac
  state=custom
  if [ -n "$client" ] && [ "$ca" = "$admin_ca" ]; then
    if [ "$client" = "$admin_client" ]; then state=current; else state=other-certificate; fi
  elif [ -n "$client" ] && [ "$server" = "$admin_server" ]; then
    state=other-ca
  fi
}
# Its server may be another node or a load balancer, so only a connection shows which certificate answers.
try_server() {
  [ "$ca" = "$admin_ca" ] && [ "$server" != "$admin_server" ] && [ "$entries" = su ] && have curl || return 0
  host=${server#https://}
  case $host in '' | -* | *[!A-Za-z0-9.:-]*) return 0 ;; esac
  said=$(curl -qsS -m 2 --noproxy '*' -o /dev/null --cacert "$ROOT{path.ca-cert}" --url "https://$host/livez" 2>&1)
  case $said in
  *'subject name'* | *'domain name does not match'*)
    echo "$1 client cannot verify ${host%:*} - ${said%%"$NL"*}"
    echo "wanted-name {path.apiserver-cert} kubectl-$1 ${host%:*}"
    ;;
  esac
}
# examine ROLE ACCOUNT HOME FIELDS
examine() {
  dir=$ROOT$3 f=$ROOT$3/.kube/config
  [ -n "$3" ] && [ -d "$dir" ] || return 0
  if [ ! -e "$f" ]; then
    absent
  elif [ -z "$4" ] && [ "$2" != root ] && [ -n "$(find -L "$f" -maxdepth 0 -type f -user root -perm 600)" ]; then
    absent
    [ "$state" = elsewhere ] || state=unreadable
  else
    parse "$4"
    compare
    try_server "$1"
  fi
  echo "$1 account $2: $3/.kube/config $state"
}
f=$ROOT/root/.kube/config
text=$(rows own "$all")
if [ "$login" = root ]; then
  examine login root /root "$text"
else
  f=$ROOT$home/.kube/config
  [ -n "$mine" ] || [ ! -f "$f" ] || mine=$(theirs "$ROOT$home" head -c 65536 "$f" 2>/dev/null | fields -)
  examine login "$login" "$home" "$mine"
  examine sudo root /root "$text"
fi
:

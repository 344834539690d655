have journalctl || na no-journal
{use:containerd-settings}
containerd_settings
directory=$(printf '%s\n' "$dump" |
  awk '/^ *\[/ { cri = /[.]registry\]$/ } cri && $1 == "config_path" { gsub(/["\047]/, "", $3); print $3; exit }')
echo "config-path ${directory:-none}"
certs=$ROOT/etc/containerd/certs.d
# A pod's author chooses the registry. So only a host name is taken from the log, only containerd's own request is
# repeated, without credentials, and nothing that the server says is printed.
failed='^time="[^"]*" level=[a-z]* msg="(fetch failed|trying next host)" error="failed to do request: [A-Za-z]* ."'
url='https://([a-z0-9][a-z0-9.-]*(:[0-9]+)?)/v2/[^ ?]*([?]ns=)?[^ ]* [a-z: ]*x509: certificate signed by unknown'
try() { curl -sS --connect-timeout 2 --max-time 3 -o /dev/null "$@" "https://$host/v2/" 2>&1; }
registry() {
  host=$1
  said=$(try)
  case $?:$said in
  60:*'local issuer'* | 60:*self?signed* | 60:*'issuer is not'* | 60:*'not trusted'* | 60:*'CAfile'*) ;;
  *) return 0 ;;
  esac
  for file in "$certs/$host"/*.crt; do
    [ "$directory" != "${certs#"$ROOT"}" ] || [ ! -f "$file" ] || ! try --cacert "$file" >/dev/null || return 0
  done
  echo "registry $host has a certificate from a CA that this node does not trust"
  # A mirror is configured under the name of another registry, and with hosts.toml, other files are ignored.
  [ -z "$2" ] && [ "$host" != registry-1.docker.io ] || echo "indirect $host"
  for file in "$certs"/*/* "$ROOT"/etc/docker/certs.d/*/*; do
    [ -e "$file" ] || continue
    case $file in
    "$certs/$host/hosts.toml" | "$certs/${host%:*}_${host#*:}_/"* | "$certs"/_default/*) echo "indirect $host" ;;
    "$certs/$host"/*.crt) ;;
    *) echo "other-file ${file#"$ROOT"}" ;;
    esac
  done
}
rows registry "$(journalctl -q --no-pager -o cat -u "{unit.runtime}" --since -10min -n 3000 |
  sed -nE "s#$failed$url.*#\\2 \\4#p" | sort -u | head -n 3)"

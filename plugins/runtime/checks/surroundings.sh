section deprecations
deprecated() { case $1 in io.containerd*) echo "deprecation $1" ;; esac }
have ctr && rows deprecated "$(ctr --connect-timeout 2s deprecations list 2>/dev/null)"
section handlers
seen=$NL
handler() {
  case $seen in *"$NL$ROW$NL"*) return ;; esac
  seen=$seen$ROW$NL
  case $ROW in
  /*) [ -x "$ROOT$ROW" ] && s=present || s=missing ;;
  *) operand "$ROW" && have "$ROW" && s=present || s=missing ;;
  esac
  echo "handler-program $ROW $s"
}
rows handler \
  "$(sed -n 's/^ *BinaryName *= *["'"'"']\([^"'"'"']*\)["'"'"'].*/\1/p' "$ROOT{path.runtime-config}" 2>/dev/null)"
section mirrors
k=0
for f in "$ROOT"/etc/containerd/certs.d/*/hosts.toml; do
  [ -r "$f" ] || continue
  [ "$k" -lt 40 ] || incomplete limit hosts.toml || break
  k=$((k + 1))
  d=${f%/hosts.toml}
  awk -v n="${d##*/}" '
    /^ *server *=/ {s = 1; if ($0 !~ /["'"'"']https?:\/\//) bad = 1}
    /^ *\[ *host\./ {s = 1; if ($0 !~ /["'"'"']https?:\/\//) bad = 1}
    END {print "mirror-file", n, bad ? "without-scheme" : s ? "usable" : "empty"}' "$f"
done
section left-overs
[ -S "$ROOT/var/run/dockershim.sock" ] && echo 'left-over /var/run/dockershim.sock'
[ -d "$ROOT/var/lib/dockershim" ] && echo 'left-over /var/lib/dockershim'
echo 'looked yes'

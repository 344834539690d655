f=
for x in "$ROOT"/etc/cni/net.d/*multus*.conf "$ROOT"/etc/cni/net.d/*multus*.conflist; do
  [ -z "$f" ] && [ -r "$x" ] && f=$x
done
[ -n "$f" ] || na no-multus
t=$(tr -d '\n' <"$f")
value() { echo "$t" | sed -n "s/.*\"$1\" *: *\"\([^\"]*\)\".*/\1/p"; }
look() {
  p=${2#/host}
  case $p in /*) ;; *) return ;; esac
  if [ -e "$ROOT$p" ]; then echo "multus-part $1 $p present"; else echo "multus-part $1 $p missing"; fi
}
look kubeconfig "$(value kubeconfig)"
n=$(value clusterNetwork)
look network "$n"
case $t in *'"delegates"'*) ;; *) [ -n "$n" ] || echo "multus-part delegates ${f#"$ROOT"} missing" ;; esac
case $t in
*'"multus-shim"'*)
  s=$(value socketDir)
  look socket "${s:-/run/multus}/multus.sock"
  ;;
esac
true

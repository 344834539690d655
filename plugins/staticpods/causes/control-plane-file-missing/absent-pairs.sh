pki={path.pki} m={path.manifests}
absent() {
  for half in crt key; do
    [ -e $pki/$1.$half ] || ! grep -qs "=$pki/$1\.${half}[\"']\{0,1\}\$" $m/*.yaml || return 0
  done
  return 1
}

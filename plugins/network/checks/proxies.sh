# Sets $e to the proxy variables in one unit's Environment, one per line.
proxies() {
  e=
  set -f
  for w in $1; do
    w=${w#Environment=}
    name=${w#\"}
    case $name in [Hh][Tt][Tt][Pp]_* | [Hh][Tt][Tt][Pp][Ss]_* | [Nn][Oo]_* | [Aa][Ll][Ll]_*) ;; *) continue ;; esac
    case ${name#*_} in [Pp][Rr][Oo][Xx][Yy]=*) e=$e$w$NL ;; esac
  done
  set +f
}
kubelets=
if have systemctl; then
  # A blank line separates units; Id keeps each block non-empty.
  all=$(systemctl show kubelet.service containerd.service crio.service docker.service cri-docker.service \
    -p Id,Environment 2>/dev/null)$NL$NL
  for u in kubelet containerd crio docker cri-docker; do
    section "unit $u"
    proxies "${all%%"$NL$NL"*}"
    all=${all#*"$NL$NL"}
    printf %s "$e"
    [ "$u" != kubelet ] || kubelets=$e
  done
  u={unit.kubelet}
  if [ "$u" != kubelet ]; then
    # The k3s and RKE2 installers put them in an environment file.
    section "unit $u"
    proxies "$(
      systemctl show "$u.service" -p Environment 2>/dev/null
      grep -shi '^[a-z]*_proxy=[^ ]*$' "$ROOT/etc/systemd/system/$u.service.env" "$ROOT/etc/default/$u" \
        "$ROOT/etc/sysconfig/$u" | tr -d "\"'"
    )"
    printf %s "$e"
    kubelets=$e
  fi
fi
section files
grep -i -H -E '(https?|no|all)_proxy' "$ROOT/etc/environment" "$ROOT"/etc/profile.d/*.sh 2>/dev/null
section manifests
# Only the variable itself: the rest of its line, or the next one, may belong to another.
grep -qsi _proxy "$ROOT"{path.manifests}/*.yaml &&
  grep -i -H -A1 -E 'name: *"?(https?|no)_proxy' "$ROOT"{path.manifests}/*.yaml 2>/dev/null |
  grep -i -E '^[^ ]*[.]yaml(:[ -]*name: *"?(https?|no)_proxy"?[[:space:]]*$|- *value: )'
none=$?
section coverage
set -f
echo 'looked yes'
flag() {
  sed -n "s#^ *- [\"']\{0,1\}--$2=\([^\"' ]*\).*#\1#p" "$ROOT{path.manifests}/$1.yaml" 2>/dev/null |
    head -n 1 | tr ',' ' '
}
ranges() { for r in $(flag "$2" "$3"); do printf '%s=%s ' "$1" "$r"; done; }
covers() {
  echo "$2" | tr -d "\"'[]" | tr ', ' '\n\n' | awk -v where="$1" -v want="$3" '
    function nibble(c, i) {
      i = index("0123456789abcdef", c) - 1
      return int(i / 8) "" int(i / 4) % 2 "" int(i / 2) % 2 "" i % 2
    }
    function group(g, i, s) {
      g = substr("000" g, length(g))
      s = ""
      for (i = 1; i <= 4; i++) s = s nibble(substr(g, i, 1))
      return s
    }
    function bits(x, q, a, n, m, i, k, s) {
      s = ""; x = tolower(x)
      if (!index(x, ":")) {
        split(x, q, ".")
        for (i = 1; i <= 4; i++) for (k = 128; k >= 1; k /= 2) if (q[i] >= k) { s = s 1; q[i] -= k } else s = s 0
        return s
      }
      i = index(x, "::"); n = split(i ? substr(x, 1, i - 1) : x, q, ":"); m = i ? split(substr(x, i + 2), a, ":") : 0
      for (k = 1; k <= n; k++) s = s group(q[k])
      for (k = n + m; k < 8; k++) s = s group("0")
      for (k = 1; k <= m; k++) s = s group(a[k])
      return s }
    function address(x) {
      return x ~ /^[0-9]+[.][0-9]+[.][0-9]+[.][0-9]+(\/[0-9]+)?$/ || x ~ /^[0-9a-fA-F]*:[0-9a-fA-F:]*(\/[0-9]+)?$/
    }
    { e[NR] = $0 }
    END { n = split(want, w, " ")
      for (i = 1; i <= n; i++) {
        at = index(w[i], "=")
        name = substr(w[i], 1, at - 1)
        range = substr(w[i], at + 1)
        if (!address(range)) continue
        split(range, r, "/"); rb = bits(r[1]); rl = r[2] == "" ? length(rb) : r[2] + 0; ok = 0
        for (j = 1; j <= NR; j++) {
          if (e[j] == "*") ok = 1
          if (!address(e[j])) continue
          split(e[j], c, "/"); b = bits(c[1]); l = c[2] == "" ? length(b) : c[2] + 0
          if (length(b) == length(rb) && l <= rl && substr(b, 1, l) == substr(rb, 1, l)) ok = 1
        }
        print "proxy-exception", name, range, where, ok ? "covered" : "uncovered"
      } }'
}
for m in kube-apiserver kube-controller-manager kube-scheduler; do
  [ $none = 0 ] || break
  for w in $(sed -n '/name: *"\{0,1\}NO_PROXY/{n;s/^ *value: *//p;}' "$ROOT{path.manifests}/$m.yaml" 2>/dev/null |
    tr -d "\"'" | tr , ' '); do
    echo "bypassed $m $w"
  done
done
v=
[ $none != 0 ] ||
  v=$(sed -n '/name: *"\{0,1\}[Nn][Oo]_[Pp][Rr][Oo][Xx][Yy]/{n;s/^ *value: *//p;}' \
    "$ROOT{path.manifests}/kube-apiserver.yaml" 2>/dev/null | head -n 1)
[ -n "$v" ] && grep -qi 'name: *"\{0,1\}https\{0,1\}_proxy' "$ROOT{path.manifests}/kube-apiserver.yaml" &&
  covers manifests "$v" "$(
    ranges service-range kube-apiserver service-cluster-ip-range
  )$(
    ranges pod-range kube-controller-manager cluster-cidr
  )$(
    ranges node kube-apiserver advertise-address
  )"
e=$kubelets
v=
[ -z "$e" ] || v=$(echo "$e" | sed -n 's/^"\{0,1\}[Nn][Oo]_[Pp][Rr][Oo][Xx][Yy]=//p' | head -n 1)
[ -n "$v" ] && echo "$e" | grep -qi '^"\{0,1\}https\{0,1\}_proxy=' &&
  covers kubelet "$v" \
    "node=$(sed -n 's#^ *server: *"\{0,1\}https://\[\{0,1\}\([0-9a-fA-F.:]*[0-9a-fA-F.]\)\]\{0,1\}:[0-9]*.*#\1#p' \
      "$ROOT{path.kubelet-kubeconfig}" 2>/dev/null | head -n 1)"
:

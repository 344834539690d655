# Names and times alone. What was written before the kubelet's first start is the installation, not a change.
since="$ROOT{path.kubelet-pki}/kubelet.crt"
[ -e "$since" ] || since="$ROOT/etc/machine-id"
TZ=UTC0 find "$ROOT{path.kubernetes}" "$ROOT{path.kubelet-config}" "$ROOT{path.kubelet-flags}" "$ROOT/etc/default/kubelet" \
  "$ROOT/etc/containerd" "$ROOT/etc/crio" "$ROOT/etc/cni" "$ROOT/etc/systemd/system" "$ROOT/etc/sysctl.d" "$ROOT/etc/hosts" \
  -maxdepth 3 -type f -mtime -7 -newer "$since" -printf '%TY-%Tm-%TdT%TH:%TM:%.2TSZ changed %p\n' 2> /dev/null | sort | tail -n 20

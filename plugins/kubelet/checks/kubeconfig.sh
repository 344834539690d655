found=
for f in kubelet.conf bootstrap-kubelet.conf; do
  f=$ROOT{path.kubernetes}/$f
  [ -r "$f" ] || continue
  found=1
  section "${f#"$ROOT"}"
  grep -E '^[ -]*(server|client-certificate|client-key|certificate-authority|current-context|name|cluster|user|tokenFile|tls-server-name|proxy-url|command|as):' "$f"
done
[ -n "$found" ] || {
  section absent
  echo {path.kubelet-kubeconfig}
}

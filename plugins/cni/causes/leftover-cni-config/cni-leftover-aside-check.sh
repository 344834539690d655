dir=$(dirname {cni.winner})
next=$(ls "$dir" | grep -E '\.(conf|conflist|json)$' | sed -n 2p)
case $next in '' | *podman* | *crio* | *kindnet*) exit 1 ;; esac
type=$(tr ',{[' '\n\n\n' <"$dir/$next" |
  sed -n 's/.*"type"[[:space:]]*:[[:space:]]*"\([A-Za-z0-9._-]*\)".*/\1/p' | head -n 1)
[ -n "$type" ] && { [ -x "/opt/cni/bin/$type" ] || [ -x "/usr/lib/cni/$type" ] || [ -x "/usr/libexec/cni/$type" ]; }

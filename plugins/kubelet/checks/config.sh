{use:kubelet-flags}

config={path.kubelet-config} drop={path.kubelet-kubeconfig}.d driver=
pids kubelet
for p in $PIDS; do
  arguments "$p"
  flag config && config=$v
  flag config-dir && drop=$v
  flag cgroup-driver && driver=${driver:-$v}
done
[ -e "$ROOT$config" ] || {
  section absent
  echo "$config"
}
section flags
for f in "$ROOT{path.kubelet-flags}" "$ROOT/etc/default/kubelet"; do
  words "$f"
  flag cgroup-driver && driver=${driver:-$v}
done
[ -z "$driver" ] || printf '%s\n' "--cgroup-driver=$driver"
show "$ROOT$config" "$ROOT"{path.kubelet}/instance-config.yaml "$ROOT$drop"/*.conf

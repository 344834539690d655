# Docker's containerd may coexist with the distribution's own and is unrelated.
if [ -d "$ROOT{path.programs}" ] && [ -f "$ROOT{path.runtime-config}" ]; then
  config={path.runtime-config}
  show "$ROOT${config%/*}"/*.tmpl "$ROOT${config%.toml}-template.toml" "$ROOT${config%.toml}.d"/*.toml
  exit 0
fi
found=
for f in "$ROOT"/etc/containerd/config.toml "$ROOT"/etc/containerd/conf.d/*.toml "$ROOT"/etc/crio/crio.conf \
  "$ROOT"/etc/crio/crio.conf.d/* "$ROOT"/etc/docker/daemon.json "$ROOT"/etc/crictl.yaml \
  "$ROOT"/etc/systemd/system/containerd.service.d/*.conf; do
  [ -f "$f" ] && [ -r "$f" ] || continue
  found=1
  show "$f"
done
[ -n "$found" ] || na no-config-file

tell() { if [ -n "$2" ]; then echo "present $1"; else echo "missing $1"; fi; }
look() {
  if [ -e "$ROOT$2" ]; then
    echo "present $1 $2"
  elif [ -d "$ROOT${2%/*}" ] && [ ! -x "$ROOT${2%/*}" ]; then
    echo "hidden $1 $2"
  else
    echo "missing $1 $2"
  fi
}
for p in kubelet kubeadm; do
  f=
  have $p && f=1
  tell "program $p" "$f"
done
f=
for d in /etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system \
  /usr/lib/systemd/system /lib/systemd/system; do
  [ -e "$ROOT$d/kubelet.service" ] && f=1
done
[ -e "$ROOT/etc/init.d/kubelet" ] && f=1
tell 'service kubelet' "$f"
f=
pids kubelet hyperkube && f=1
tell 'process kubelet' "$f"
pids k3s k3s-server k3s-agent rke2 rke2-server rke2-agent k0s kubelite
for p in $PIDS; do
  { read -r name <"$ROOT/proc/$p/comm"; } 2>/dev/null && echo "other $name"
done
for d in {path.kubernetes} {path.kubelet} {path.etcd-data}; do look directory $d; done
for f in {path.kubelet-config} {path.kubelet-kubeconfig} {path.bootstrap-kubeconfig} {path.admin-kubeconfig}; do
  look file $f
done
d=$ROOT{path.manifests} f=
for m in "$d"/*; do [ -e "$m" ] && f=1; done
if [ -d "$d" ] && [ ! -r "$d" ]; then echo 'hidden static pods'; else tell 'static pods' "$f"; fi
for p in k3s rke2 k0s microk8s; do have $p && echo "other $p"; done
for d in /etc/rancher/k3s /etc/rancher/rke2 /etc/k0s /var/snap/microk8s; do [ -e "$ROOT$d" ] && echo "other $d"; done
true

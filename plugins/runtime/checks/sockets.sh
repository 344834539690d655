for s in /run/containerd/containerd.sock /var/run/crio/crio.sock /run/cri-dockerd.sock /run/docker.sock \
  /var/run/dockershim.sock /run/k3s/containerd/containerd.sock; do
  if [ -S "$ROOT$s" ]; then echo "socket $s"; elif [ -e "$ROOT$s" ]; then echo "other $s"; fi
done
for p in containerd crio dockerd cri-dockerd runc crun crictl ctr nerdctl; do have $p && echo "program $p"; done
true

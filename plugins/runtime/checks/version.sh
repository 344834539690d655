have containerd && {
  section containerd
  containerd --version
}
have crio && {
  section crio
  crio --version 2>/dev/null | head -n 3
}
pids dockerd && {
  section docker
  docker version --format '{{.Server.Version}}' 2>&1
}
have runc && {
  section runc
  runc --version
}
have crun && {
  section crun
  crun --version | head -n 1
}
have_cri && {
  section crictl
  cri version
}
true

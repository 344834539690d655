# `docker info` runs every CLI plugin to get its version.
requires /root/.docker/cli-plugins/* /usr/local/lib/docker/cli-plugins/* /usr/local/libexec/docker/cli-plugins/* \
  /usr/lib/docker/cli-plugins/* /usr/libexec/docker/cli-plugins/*
pids dockerd || {
  echo 'docker is not running' >&2
  exit 1
}
docker info --format 'CgroupDriver={{.CgroupDriver}}
CgroupVersion={{.CgroupVersion}}
ServerVersion={{.ServerVersion}}
Driver={{.Driver}}'

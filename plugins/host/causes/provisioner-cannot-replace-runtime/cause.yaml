cause: provisioner-cannot-replace-runtime
component: host
title: 'Installer cannot replace the container runtime: package conflict'
sentence: 'Installer cannot replace the container runtime: package conflict'
object: {program: '{unit.runtime}'}
messages:
  - 'package containerd.io... conflicts with runc'
  - 'containerd.io : Conflicts: containerd'
  - 'problem with installed package podman'
why: >-
  Another runtime's packages are installed: runc from podman, the distribution's containerd, or docker.io. They conflict
  with containerd.io, so the installer fails.
impact: The installer fails at the container runtime step, and the node is not provisioned.
diagnosis: The package manager reports a conflict between runtime packages, such as containerd.io and runc.
supports:
  - strong: seen host.log.runtime-conflict
prior: 0.3
decidedBy: [host.packages, runtime.units]
steps:
  - text: List the installed runtime packages.
    command: rpm -qa 2>/dev/null | grep -E 'podman|buildah|runc|containerd|docker'; dpkg -l | grep -E 'runc|containerd|docker'
  - text: Drain the node, remove the old packages, and rerun the installer.
    command: dnf remove podman buildah runc || apt-get remove docker.io containerd runc
    risk: Containers on the old runtime stop.
sources:
  - https://docs.docker.com/engine/install/rhel/#uninstall-old-versions
  - https://docs.docker.com/engine/install/ubuntu/#uninstall-old-versions

signatures:
  host.log.runtime-conflict:
    component: host
    title: Runtime packages conflict
    in: ['*']
    pattern:
      - 'package (?:containerd\.io|docker-ce|runc|podman|cri-o)\S* (?:from \S+ )?(?:conflicts with|obsoletes) (?:runc|containerd|docker|podman|buildah)'
      - 'problem with installed package (?:podman|buildah|runc|containerd|docker)'
      - 'containerd\.io : (?:Conflicts|Breaks): (?:containerd|runc)'
      - 'trying to overwrite \S*/(?:containerd|runc|ctr)\S*, which is also in package'
      - '/(?:containerd\S*|runc|dockerd|crio)\W{0,3}: [Tt]ext file busy'
      - '[Tt]ext file busy\W{0,5}\S*/(?:containerd|runc|dockerd|crio)'
      - 'docker-ce : Depends: containerd\.io[^\n]*not going to be installed'
      - 'containerd\.io[^\n]* is needed by \(installed\) docker-ce'

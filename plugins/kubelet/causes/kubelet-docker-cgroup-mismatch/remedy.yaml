remedies:
  docker-systemd-cgroup:
    causes: [kubelet-docker-cgroup-mismatch]
    if: runtime.docker-cgroup-driver is cgroupfs and kubelet.cgroup-driver is systemd
    title: Let Docker use the systemd cgroup driver
    effect: 'Docker restarts, and with it every container of the node: drain it first, and do one node at a time.'
    risk: high
    downtime: 90
    interrupts: [runtime, kubelet, etcd]
    actions:
      - edit: /etc/docker/daemon.json
        format: json
        ifThere: true
        changes:
          - {set: [exec-opts], to: [native.cgroupdriver=systemd], ifMissing: true}
        text: Set exec-opts in daemon.json, where it is there and has none.
      - run: '[ -e /etc/docker/daemon.json ] || printf ''{"exec-opts": ["native.cgroupdriver=systemd"]}\n'' >/etc/docker/daemon.json'
        was: '[ -e /etc/docker/daemon.json ] && echo there || echo absent'
        undo: '[ "$WAS" = there ] || rm -f /etc/docker/daemon.json'
        text: Write the file where there is none.
      - unit: docker
        do: restart
        text: Restart Docker.
      - restart-kubelet
    verify:
      command: |
        [ "$(docker info -f '{{.CgroupDriver}}' 2>/dev/null)" = systemd ] || exit 1
        {use:kubelet-is-up}
      says: Docker uses systemd, and the kubelet answers
      stable: 20
      within: 240

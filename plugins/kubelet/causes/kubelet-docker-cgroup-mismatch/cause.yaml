cause: kubelet-docker-cgroup-mismatch
component: kubelet
title: cgroup driver mismatch between kubelet and Docker
sentence: The kubelet and Docker on {node} use different cgroup drivers
object:
  - {if: runtime.docker-cgroup-driver is systemd, setting: cgroupDriver, in: '{path.kubelet-config}', actual: '{kubelet.cgroup-driver}'}
  - {setting: native.cgroupdriver, in: /etc/docker/daemon.json, actual: '{runtime.docker-cgroup-driver}'}
messages:
  - 'misconfiguration: kubelet cgroup driver: ... is different from docker cgroup driver'
  - 'It seems like the kubelet isn''t running or healthy'
  - 'detected "cgroupfs" as the Docker cgroup driver'
  - 'dial tcp 127.0.0.1:10248: connect: connection refused'
why: >-
  Docker defaults to cgroupfs on cgroup v1; since 1.22, kubeadm configures the kubelet with the systemd driver. If the drivers differ, a kubelet with
  dockershim fails to start, and kubeadm times out waiting for port 10248.
impact: A kubelet with dockershim does not start. The node is NotReady, or kubeadm init or join times out.
diagnosis: >-
  The kubelet and Docker use different cgroup drivers. In addition, Docker is the node's runtime, or the kubelet logs
  the mismatch.
proof:
  all:
    - kubelet.cgroup-driver differs from runtime.docker-cgroup-driver
    - runtime.docker-cgroup-driver exists
    - seen kubelet.log.docker-cgroup-mismatch or runtime.name in [docker, cri-docker]
excludedBy:
  any: [kubelet.healthz is ok]
supports:
  - {if: seen kubelet.log.kubeadm-gave-up and seen kubelet.log.healthz-refused, weight: 0.6}
  - {if: seen kubelet.log.kubeadm-gave-up, weight: 0.1}
  - {if: seen kubelet.log.docker-cgroup-mismatch-cut, weight: 2}
  - {if: seen kubelet.log.docker-cgroup-mismatch, weight: 3.5}
  - if:
      all:
        - runtime.docker-cgroup-driver exists
        - kubelet.cgroup-driver exists
        - kubelet.cgroup-driver differs from runtime.docker-cgroup-driver
    weight: 2.5
  - {if: seen kubelet.log.docker-driver-warning, weight: 1.2}
  - if: seen kubelet.log.docker-driver-warning and seen kubelet.log.healthz-refused
    weight: 0.9
  - {if: seen kubelet.log.healthz-refused, weight: 0.3}
contradicts:
  - {if: seen kubelet.log.never-healthy, weight: 0.6}
  - {if: seen kubelet.log.standalone, weight: 3}
  - {if: seen kubelet.log.typed-by-hand, weight: 2}
  - {if: kubelet.healthz is ok, weight: 2}
prior: 0.3
decidedBy: [runtime.docker-info, kubelet.config]
repair: {if: runtime.docker-cgroup-driver is systemd, setting: cgroupDriver, in: '{path.kubelet-config}', to: systemd}
steps:
  - text: Compare the kubelet and runtime cgroup drivers.
    command: docker info 2>/dev/null | grep -i 'cgroup driver'; grep cgroupDriver {path.kubelet-config}
  - text: 'Back up /etc/docker/daemon.json and add "exec-opts": ["native.cgroupdriver=systemd"] to it.'
    command: cp -a /etc/docker/daemon.json /root/daemon.json.before
  - text: Drain the node, restart Docker, then restart the kubelet.
    command: systemctl restart docker {unit.kubelet}
    risk: Restarts every container on the node once; do one node at a time.
  - text: Verify that Docker reports the systemd cgroup driver and the kubelet health check returns ok.
    command: docker info 2>/dev/null | grep -i 'cgroup driver'; curl -s http://127.0.0.1:10248/healthz
sources:
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/configure-cgroup-driver/

signatures:
  kubelet.log.docker-cgroup-mismatch-cut:
    component: kubelet
    title: kubelet and Docker use different cgroup drivers (truncated log line)
    in: [kubelet.journal*, apiserver.log]
    pattern: 'failed to run [Kk]ubelet: misconfig[a-z]*(?:…|\.{3}|>)|failed to run [Kk]ubelet: misconfiguration: kubelet cgroup[^"\n]{0,12}(?:"[^\n]{0,40})?(?:…|\.{3}|>)'

  kubelet.log.docker-driver-warning:
    component: kubelet
    health: degraded
    title: kubeadm warns about the Docker cgroup driver
    in: [kubelet.installed]
    pattern: detected \\*\"(?P<driver>\w+)\\*\" as the Docker cgroup driver

  kubelet.log.healthz-refused:
    component: kubelet
    title: The kubelet does not respond to the kubeadm health check
    in: [kubelet.installed]
    pattern: '(?:localhost|127\.0\.0\.1|\[::1\]):10248[^\n]*(?:connection refused|context deadline exceeded)|kubelet isn''t running or healthy'

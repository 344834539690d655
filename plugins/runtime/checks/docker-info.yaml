checks:
  runtime.docker-storage:
    component: runtime
    title: Docker storage driver
    outcomes:
      - if: runtime.docker-storage in [devicemapper, aufs, overlay, vfs]
        degraded: Docker storage driver {runtime.docker-storage} is discontinued or very slow; use overlay2
      - {if: runtime.docker-storage exists, healthy: 'Docker storage driver is {runtime.docker-storage}'}
      - {if: runtime.docker-storage does not exist or runtime.name is not docker, healthy: Docker is not used}
    otherwise: {unknown: 'No data on the Docker storage driver'}

facts:
  runtime.docker-cgroup-driver:
    type: text
    from: [runtime.docker-info]
    pattern: ^\s*Cgroup ?Driver[:=]\s*(?P<value>\w+)
  runtime.docker-storage:
    type: text
    from: [runtime.docker-info]
    pattern: ^\s*(?:Storage )?Driver[:=]\s*(?P<value>\w+)

probes:
  runtime.docker-info:
    component: runtime
    writer: root
    title: Docker information
    ask: docker info
    run: !file docker-info.sh
    anyOf: [docker]
    syntax: ini
    privilege: root
    seconds: 6
    kilobytes: 16
    recognize: '^\s*Cgroup Driver: '

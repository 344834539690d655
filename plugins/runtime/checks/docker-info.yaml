checks:
  runtime.docker-storage:
    component: runtime
    title: Docker's storage driver is one that is kept up
    outcomes:
      - if: runtime.docker-storage in [devicemapper, aufs, overlay, vfs]
        degraded: >-
          Docker stores images with {runtime.docker-storage}: it was dropped, or is very slow; overlay2 is meant to be
          used
      - {if: runtime.docker-storage exists, healthy: '{runtime.docker-storage}'}
      - {if: runtime.docker-storage does not exist or runtime.name is not docker, healthy: Docker is not used}
    otherwise: {unknown: Not known}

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
    rights: root
    seconds: 6
    kilobytes: 16
    recognise: '^\s*Cgroup Driver: '

checks:
  runtime.cgroup-driver:
    component: runtime
    title: kubelet and runtime use the same cgroup driver
    alibi: true
    outcomes:
      - if: runtime.unversioned is true and runtime.file-systemd-cgroup is true
        degraded: 'The file sets SystemdCgroup, but has no version line: containerd 1.x would not look at it there'
      - if:
          all:
            - kubelet.cgroup-driver is cgroupfs
            - runtime.cgroup-driver is systemd
            - runtime.answers-runtime-config is true and kubelet.version-minor at least 31
        healthy: 'The kubelet follows the runtime: systemd'
      - if: kubelet.cgroup-driver differs from runtime.cgroup-driver
        failed: The kubelet says {kubelet.cgroup-driver}, the runtime {runtime.cgroup-driver}
      - {if: kubelet.cgroup-driver same as runtime.cgroup-driver, healthy: 'Both use {kubelet.cgroup-driver}'}
    otherwise: {unknown: One of the two drivers is not known}

  runtime.registry:
    component: runtime
    title: Mirrors are set in one way
    outcomes:
      - if: runtime.registry-mirror exists and runtime.registry-config-path exists
        failed: >-
          Both config_path and registry.mirrors or .configs are set ({runtime.registry-mirror}): containerd's CRI
          plugin does not load
      - if:
          any:
            - runtime.snapshotter exists
            - runtime.config-version exists
            - runtime.registry-config-path exists
            - runtime.registry-mirror exists
        healthy: They are
    otherwise: {unknown: Not known}

  runtime.snapshotter:
    component: runtime
    title: The snapshotter that is asked for has loaded
    outcomes:
      - if:
          any:
            - runtime.snapshotter is overlayfs and runtime.snapshotter-plugin[overlayfs] is not ok
            - runtime.snapshotter is native and runtime.snapshotter-plugin[native] is not ok
            - runtime.snapshotter is zfs and runtime.snapshotter-plugin[zfs] is not ok
            - runtime.snapshotter is btrfs and runtime.snapshotter-plugin[btrfs] is not ok
            - runtime.snapshotter is devmapper and runtime.snapshotter-plugin[devmapper] is not ok
            - all: [runtime.snapshotter is fuse-overlayfs, 'runtime.snapshotter-plugin[fuse-overlayfs] is not ok']
            - runtime.snapshotter is stargz and runtime.snapshotter-plugin[stargz] is not ok
            - runtime.snapshotter is nydus and runtime.snapshotter-plugin[nydus] is not ok
            - runtime.snapshotter is erofs and runtime.snapshotter-plugin[erofs] is not ok
        failed: >-
          containerd is to use the snapshotter {runtime.snapshotter}, which is in the state
          {runtime.snapshotter-plugin}
      - {if: runtime.snapshotter-plugin exists, healthy: 'It has, or the default is used'}
    otherwise: {unknown: Not known}

facts:
  runtime.cgroup-driver:
    type: text
    from: [runtime.config, runtime.cri-info, runtime.cri-config, runtime.crio-config, runtime.docker-info]
    title: cgroup driver of the runtime
  runtime.cni-bin-dirs: {type: list, from: [runtime.config]}
  runtime.cni-conf-dir: {type: text, from: [runtime.config, runtime.crio-config]}
  runtime.config-version: {type: int, from: [runtime.config]}
  runtime.cri-disabled: {type: bool, from: [runtime.config]}
  runtime.default-runtime: {type: text, from: [runtime.config]}
  runtime.disabled-plugins: {type: list, from: [runtime.config]}
  runtime.registry-config-path:
    type: text
    from: [runtime.config]
    pattern: ^\s*config_path\s*=\s*["'](?P<value>[^"']+)["']
  runtime.registry-mirror:
    type: text
    from: [runtime.config]
    pattern: ^\s*\[plugins\.[^\]]*\.registry\.(?:mirrors|configs)\.["']?(?P<value>[^"'\]]+)
  runtime.snapshotter:
    type: text
    from: [runtime.config]
    pattern: ^\s*snapshotter\s*=\s*["'](?P<value>[a-z][^"']*)["']
  runtime.unversioned: {type: bool, from: [runtime.config]}

probes:
  runtime.config:
    component: runtime
    writer: root
    title: Effective containerd configuration
    ask: containerd config dump
    run: containerd config dump
    anyOf: [containerd]
    syntax: toml
    rights: root
    seconds: 6
    recognise: ^\s*(SystemdCgroup|systemd_cgroup|sandbox_image|disabled_plugins|default_runtime_name)\s*=|^\s*\[plugins\.|^\[plugins\]

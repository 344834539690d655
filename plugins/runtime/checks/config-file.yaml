checks:
  runtime.config-file:
    component: runtime
    title: containerd's configuration can be read
    outcomes:
      - {if: runtime.file-error exists, failed: '/etc/containerd/config.toml is no valid TOML: {runtime.file-error}'}
      - {if: runtime.file-present is true, healthy: It can}
      - {if: runtime.file-present does not exist, healthy: 'There is none: the defaults hold'}
      - {if: runtime.file-present is false, healthy: 'There is none: the defaults hold'}
    otherwise: {unknown: Not known}

  runtime.config-version:
    component: runtime
    title: The configuration is of a version that containerd knows
    outcomes:
      - if: runtime.file-version at least 3 and runtime.version-major is 1
        failed: >-
          The file is of version {runtime.file-version}; containerd {runtime.version} knows two at most and does not
          start with it
      - if: runtime.file-version above 4
        failed: The file is of version {runtime.file-version}, which no containerd knows
      - {if: runtime.file-version exists, healthy: 'Version {runtime.file-version}'}
      - {if: runtime.file-version does not exist, healthy: There is no file}
    otherwise: {unknown: Not known}

facts:
  runtime.file-cri-disabled: {type: bool, from: [runtime.config-file]}
  runtime.file-disabled-plugins: {type: list, from: [runtime.config-file]}
  runtime.file-error: {type: text, from: [runtime.config-file]}
  runtime.file-present: {type: bool, from: [runtime.config-file]}
  runtime.file-systemd-cgroup: {type: bool, from: [runtime.config-file, runtime.config]}
  runtime.file-version: {type: int, from: [runtime.config-file]}

probes:
  runtime.config-file:
    component: runtime
    writer: root
    title: Runtime configuration files
    ask: cat {path.runtime-config}
    run: !file config-file.sh
    paths: ['*/etc/containerd/config.toml']
    syntax: toml
    seconds: 4

cause: etcd-datadir-permission
component: etcd
title: Permission denied on the etcd data directory
sentence: etcd on {node} is denied access to {seen.path}
object:
  - {file: '{seen.path}'}
  - {file: '{path.etcd-data}'}
messages:
  - 'cannot access data directory: open {path.etcd-data}/.touch: permission denied'
  - 'etcdmain: error listing data dir'
why: The directory has the wrong owner or mode, for example after a restore as root.
impact: etcd cannot start, and the API server that depends on it is unavailable.
diagnosis: >-
  etcd is not healthy and logged a data directory access error in the last 30 minutes. SELinux is disabled or
  permissive.
proof:
  all:
    - any:
        - seen etcd.log.permission within 30 minutes
        - seen etcd.log.data-refused within 30 minutes
        - all:
            - seen etcd.log.data-unlisted within 30 minutes
            - any: ['etcd.data-owner[*/etcd] above 0', 'etcd.data-mode[*/etcd] matches "^(?:[^r]|r[^w]|rw[^xs])"']
    - given host.selinux in [disabled, permissive]
    - not etcd.health-value is "true"
supports:
  - strong: seen etcd.log.permission within 10 minutes or seen etcd.log.data-refused within 10 minutes
  - strong: seen etcd.log.data-unlisted within 10 minutes
contradicts:
  - moderate: host.selinux is enforcing and host.selinux-denials above 0
prior: 0.1
decidedBy: [etcd.log, etcd.manifest, host.security]
steps:
  - text: >-
      Check the owner and mode of the data directory, and which user etcd runs as (runAsUser in the manifest, otherwise
      root).
    command: ls -ldn {path.etcd-data} {path.etcd-data}/member; grep -A4 securityContext {path.manifests}/etcd.yaml
  - text: Change the data directory owner to the user that etcd runs as and set mode 700.
    command: chown -R 0:0 {path.etcd-data} && chmod 700 {path.etcd-data}
    risk: 'Change the owner of the etcd data directory only; if runAsUser is set, use that user''s UID:GID instead of 0:0'
  - text: Restart the kubelet to start etcd immediately.
    command: systemctl restart {unit.kubelet} && sleep 20 && crictl ps --name '^etcd$'
    risk: Running pods are not affected
sources: [https://etcd.io/docs/v3.5/op-guide/security/]

facts:
  etcd.data-owner:
    type: int
    from: [etcd.manifest]
    pattern: ^d[rwxsStT-]{9}\S* +\d+ +(?P<value>\d+) +\d+ .* (?P<subject>/\S*)$
    section: data
  etcd.flag-data-dir: {type: text, from: [etcd.manifest, static-pods.manifests]}

signatures:
  etcd.log.data-refused:
    component: etcd
    title: etcd cannot access its data directory
    pattern: 'cannot access (?:data|member) directory: (?:(?:open|mkdir|stat|chmod) (?P<path>\S+?): permission denied|directory \\*"[^"]+" exist, but the permission is)'

cause: etcd-version-bug
component: etcd
title: etcd version has a known data corruption bug
sentence: etcd on {node} fails with a data error caused by a known bug in its version
object:
  - {image: '{etcd.image}'}
  - {program: etcd, actual: '{etcd.version}'}
messages:
  - 'found data inconsistency with peers'
  - 'etcdserver: corrupt cluster'
  - 'walpb: crc mismatch'
why: >-
  etcd 3.3.21 and 3.4.8 misread the WAL after old files are purged (crc mismatch, fixed in 3.3.22 and 3.4.9). In 3.5.0
  to 3.5.2, data can become inconsistent if etcd is killed under load (fixed in 3.5.3). The disk is not at fault.
impact: etcd crashes or stops serving data, and the API server that depends on it is unavailable.
diagnosis: >-
  etcd is not healthy and shows symptoms of a known bug: a "crc mismatch" error (3.3.21 and 3.4.8), or inconsistent data or a CORRUPT alarm (3.5.0 to
  3.5.2).
proof:
  all:
    - any:
        - all:
            - any:
                - seen etcd.log.crc-release
                - etcd.image matches ":v?(?:3\.3\.21|3\.4\.8)(?:-|$)"
                - etcd.version in [3.3.21, 3.4.8]
            - seen etcd.log.crc
        - all:
            - any:
                - seen etcd.log.consistency-release
                - etcd.image matches ":v?3\.5\.[0-2](?:-|$)"
                - etcd.version in [3.5.0, 3.5.1, 3.5.2]
            - seen etcd.log.inconsistent or etcd.alarms contains CORRUPT
    - not etcd.health-value is "true"
supports:
  - strong:
      all:
        - any:
            - seen etcd.log.crc-release
            - etcd.image matches ":v?(?:3\.3\.21|3\.4\.8)(?:-|$)"
            - etcd.version in [3.3.21, 3.4.8]
        - seen etcd.log.crc
  - strong:
      all:
        - any:
            - seen etcd.log.consistency-release
            - etcd.image matches ":v?3\.5\.[0-2](?:-|$)"
            - etcd.version in [3.5.0, 3.5.1, 3.5.2]
        - seen etcd.log.inconsistent or etcd.alarms contains CORRUPT
prior: 0.1
decidedBy: [etcd.manifest, etcd.log]
steps:
  - text: 'Stop etcd: move etcd.yaml out of the manifests directory and wait for the process to exit.'
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done
    risk: kube-apiserver goes down if still running; to roll back, move the manifest back
  - text: Back up the entire data directory.
    command: cp -a {path.etcd-data} /root/etcd.copy
    risk: Requires free space equal to the data size
  - text: In /root/etcd.yaml, set the image to the latest patch of the same minor version.
    command: vi /root/etcd.yaml
    risk: Do not skip a minor version
  - text: Move etcd.yaml back to the manifests directory.
    command: mv /root/etcd.yaml {path.manifests}/
    risk: etcd and kube-apiserver start
  - text: Verify that etcd stays up. If the data error persists, restore a snapshot or resync from another member.
    command: crictl ps --name '^etcd$'; crictl logs --tail 20 $(crictl ps -a --name '^etcd$' -q | head -n 1)
sources:
  - https://github.com/etcd-io/etcd/issues/11918
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.4.md
  - https://groups.google.com/a/kubernetes.io/g/dev/c/B7gJs88XtQc

signatures:
  etcd.log.consistency-release:
    component: etcd
    health: healthy
    title: etcd version with a known data inconsistency bug
    pattern: (?:etcd[- ][Vv]ersion\\*"?:\s*\\*"?|etcd:v?)3\.5\.[0-2]\b

  etcd.log.inconsistent:
    component: etcd
    title: Data is inconsistent between etcd members
    pattern: 'found data inconsistency with peers|data inconsistency|checkInitialHashKV failed|found hash mismatch|alarm:? ?CORRUPT|tocommit\(\d+\) is out of range|mvcc: found corruption'

cause: k3s-files-newer-than-datastore
component: kubelet
title: Credentials on disk are newer than the datastore
sentence: 'Server {node} fails to start: its files changed after being saved to the datastore'
object: {file: '{seen.files}'}
messages:
  - 'newer than datastore and could cause a cluster outage'
why: >-
  On every start, the server compares its passwords, keys, and CAs with the datastore. If a file on disk is newer, the server exits rather than
  overwrite the file or propagate it to other servers. Missing files are restored from the datastore.
impact: The server exits on startup, and its API is down.
diagnosis: The server log lists files that are "newer than datastore".
proof: seen kubelet.log.k3s-newer-files and seen kubelet.log.k3s-newer-files within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-newer-files within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Move every file listed in the error to a backup directory.
    command: mkdir -p -m 700 /root/newer && cp -a --parents {your.file} /root/newer/ && rm {your.file}
    risk: Any changes you made to these files will be reverted.
  - text: Restart the service to recreate the files.
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://github.com/k3s-io/k3s/issues/4910
  - https://github.com/k3s-io/k3s/issues/11014
  - https://github.com/rancher/rke2/issues/4034

signatures:
  kubelet.log.k3s-newer-files:
    component: kubelet
    title: Credentials on disk are newer than the datastore
    in: ['*']
    pattern: '(?P<files>/[^\s",]+(?:, /[^\s",]+)*) newer than datastore and could cause (?:a )?cluster outage'

  kubelet.log.k3s-newer-passwd:
    component: kubelet
    title: Only the passwd file is newer than the datastore
    in: ['*']
    pattern: '(?:msg="|: |\] )(?P<file>/[\w./-]+/server/cred/passwd) newer than datastore'

cause: installer-host-key-refused
component: host
title: Installer could not verify the node's SSH host key
sentence: 'The installer rejects the node: the node''s SSH host key does not match known_hosts or is not listed there'
object: {file: ~/.ssh/known_hosts}
messages:
  - 'Failed to connect to the host via ssh: Host key verification failed'
  - 'ssh: handshake failed: host key mismatch'
why: >-
  A node rebuilt at the same address has a new SSH host key, so the connection fails before user authentication. If the node was not rebuilt, a
  different host may be responding.
impact: The installer aborts the SSH connection and the node is not provisioned.
diagnosis: The installer output reports an unknown or changed SSH host key.
excludedBy: seen host.log.installer-got-in
proof: seen host.log.installer-host-key
supports:
  - strong: seen host.log.installer-host-key
prior: 0.4
decidedBy: [network.connect]
steps:
  - text: Check the host key fingerprint from the node's console.
    command: 'ssh-keygen -l -f /etc/ssh/ssh_host_ed25519_key.pub'
  - text: 'On the installer host, remove the node''s old SSH host key and accept the new one if the fingerprint matches.'
    command: 'ssh-keygen -R {your.host} && ssh {your.user}@{your.host} true'
sources:
  - https://man.openbsd.org/ssh#VERIFYING_HOST_KEYS

signatures:
  host.log.installer-host-key:
    component: host
    title: Installer could not verify the node's SSH host key
    in: ['*']
    pattern: 'ssh: handshake failed: (?:host key mismatch|knownhosts: key (?:mismatch|is unknown))|[Ff]ailed to connect to the host via ssh: [^\n]*(?:Host key verification failed|REMOTE HOST IDENTIFICATION HAS CHANGED)'

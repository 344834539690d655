cause: provisioner-ssh-failure
component: host
title: Installer cannot log in to the node over SSH
sentence: Installer cannot log in to the node over SSH
object: {resource: SSH}
messages:
  - 'Failed to connect to the host via ssh: ... Permission denied (publickey)'
  - 'Failed to set up SSH tunneling for host'
  - 'ssh: handshake failed: ssh: unable to authenticate'
why: >-
  Kubespray, RKE, KubeKey, k3sup, and others connect over SSH. A wrong user, a missing key, a closed port, or a sudo
  password prompt stops the installation before Kubernetes starts.
impact: Installation stops before Kubernetes is set up on the node.
diagnosis: The installer output shows an SSH connection or authentication error, such as UNREACHABLE in Ansible.
proof: seen host.log.installer-ssh
excludedBy: seen host.log.installer-got-in or seen host.log.installer-host-key
supports:
  - strong: seen host.log.installer-ssh
prior: 0.3
decidedBy: [network.connect]
steps:
  - text: 'SSH to the node manually with the installer''s user and key.'
    command: ssh -v -i {your.key} {your.user}@{your.host} true
  - text: Check whether sudo requires a password.
    command: ssh -i {your.key} {your.user}@{your.host} sudo -n true
  - text: Copy the public key to the node and rerun the installer.
    command: ssh-copy-id -i {your.key} {your.user}@{your.host}
    risk: Anyone with the private key can log in.
sources:
  - https://docs.ansible.com/ansible/latest/inventory_guide/connection_details.html
  - https://rke.docs.rancher.com/os
  - https://kubespray.io/#/docs/getting_started/getting-started

signatures:
  host.log.installer-got-in:
    component: host
    health: healthy
    title: Installer eventually connected to the node
    in: ['*']
    pattern: 'libmachine: SSH cmd err, output: <nil>|Done! kubectl is now configured|Finished building Kubernetes cluster successfully|k0s cluster version \S+ is now installed'

  host.log.installer-ssh:
    component: host
    title: Installer SSH connection failed
    in: ['*']
    pattern:
      - 'UNREACHABLE! => '
      - '[Ff]ailed to connect to the host via ssh'
      - '[Ff]ailed to dial ssh using address'
      - '[Cc]an\''?t (?:establish dialer connection|retrieve Docker Info)[^\n]*ssh'
      - 'ssh: handshake failed: '
      - 'ssh: unable to authenticate'
      - '[Ff]ailed to get SSH session'
      - '[Uu]nable to connect to \S+ over ssh'
      - 'Permission denied \((?:publickey|password|keyboard-interactive)[^)]*\)'
      - 'Missing sudo password'
      - 'Timeout \(\d+s\) waiting for privilege escalation prompt'
      - 'sudo: a (?:terminal|password) is required'
      - 'dial tcp \S+:22: '

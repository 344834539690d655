cause: microk8s-apparmor-profiles-missing
component: host
title: Snap AppArmor profiles are not loaded
sentence: 'snapd cannot start MicroK8s on {node}: its AppArmor profiles are not loaded'
object: {file: /var/lib/snapd/apparmor/profiles}
messages:
  - 'snap-confine has elevated permissions and is not confined but should be'
  - 'cannot change profile for the next exec call'
  - 'missing profile snap.microk8s.'
why: >-
  Every snap process runs under an AppArmor profile. In an LXD container, or with AppArmor disabled, the profiles are
  not loaded after a reboot.
impact: MicroK8s services and commands do not start on the node.
diagnosis: A recent log entry shows that the snap cannot start because its AppArmor profile is not loaded.
proof: seen host.log.snap-profile-missing and seen host.log.snap-profile-missing within 10 minutes
supports:
  - strong: seen host.log.snap-profile-missing and seen host.log.snap-profile-missing within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Load the snap-confine and MicroK8s AppArmor profiles.
    command: 'apparmor_parser --replace /var/lib/snapd/apparmor/profiles/snap-confine.* /var/lib/snapd/apparmor/profiles/snap.microk8s.*; microk8s start'
  - text: >-
      Enable apparmor and snapd.apparmor to load the profiles at boot; in an LXD container, add the apparmor_parser command from the previous step to
      /etc/rc.local.
    command: 'systemctl enable --now apparmor snapd.apparmor'
sources:
  - https://microk8s.io/docs/install-lxd
  - https://github.com/canonical/microk8s/issues/3744

signatures:
  host.log.snap-profile-missing:
    component: host
    title: Snap AppArmor profiles are not loaded
    in: ['*']
    pattern: 'missing profile snap\.(?:microk8s|k8s)\.|snap-confine has elevated permissions and is not confined|^(?:[^\n]*microk8s[\w.-]*\[\d+\]: )?cannot change profile for the next exec call'

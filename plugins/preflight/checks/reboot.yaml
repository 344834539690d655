checks:
  reboot.autostart:
    component: kubelet
    before: [reboot]
    title: 'Services enabled at boot'
    outcomes:
      - if: 'preflight.not-enabled exists'
        failed: 'Running now, but not started at boot: {preflight.not-enabled}'
      - if: 'preflight.services-read exists'
        healthy: 'The running Kubernetes services and SSH start at boot'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Enable the unit with systemctl enable, after systemctl unmask if it is masked.'

  reboot.swap:
    component: kubelet
    before: [reboot]
    stops: true
    title: 'Swap after the reboot'
    outcomes:
      - if: 'check host.swap-later is degraded'
        failed: '{host.swap-later} enables swap at boot, and the kubelet then fails to start'
      - if: 'preflight.swap-unit exists and not kubelet.fail-swap-on is false'
        failed: '{preflight.swap-unit} enables swap at boot, and the kubelet then fails to start'
      - if: 'preflight.boot-read exists and host.swap-later-looked is true'
        healthy: 'Swap stays off, or the kubelet allows it'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Remove the swap entry or disable the unit.'

  reboot.mounts:
    component: host
    before: [reboot]
    stops: true
    title: 'File systems after the reboot'
    outcomes:
      - if: 'preflight.missing-device exists'
        failed: 'The boot stops in emergency mode, because a device in /etc/fstab is missing: {preflight.missing-device}'
      - if: 'preflight.unsaved-mount exists'
        failed: 'Kubernetes data is on temporary storage or a manual mount: {preflight.unsaved-mount}'
      - if: 'preflight.volatile-file exists'
        failed: 'The kubelet needs a file that no enabled service recreates at boot: {preflight.volatile-file}'
      - if: 'preflight.pending-mount exists'
        failed: 'A file system that is mounted at boot will hide the data in {preflight.pending-mount}'
      - if: 'preflight.boot-read exists'
        healthy: 'Kubernetes data is on file systems that are mounted at boot'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Keep the data on persistent storage, and make /etc/fstab match the current mounts. Add nofail to optional entries.'
        command: 'findmnt --verify'

  reboot.sysctls:
    component: network
    before: [reboot]
    title: 'Sysctls after the reboot'
    outcomes:
      - if: 'preflight.disabled-sysctl exists'
        failed: 'The boot replaces the current value with {preflight.disabled-sysctl}'
      - if: 'preflight.unsaved-sysctl exists'
        degraded: 'On now, but not saved, so it depends on a service or CNI plugin that sets it: {preflight.unsaved-sysctl}'
      - if: 'preflight.other-sysctl exists'
        degraded: 'The saved value differs from the current one: {preflight.other-sysctl}'
      - if: 'preflight.sysctls-read exists'
        healthy: 'The saved values are in effect'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Save the intended value in /etc/sysctl.d, in the file that sorts last.'

  reboot.modules:
    component: host
    before: [reboot]
    title: 'Kernel modules after the reboot'
    outcomes:
      - if: 'preflight.module exists'
        failed: 'Loaded now, but not at boot: {preflight.module}'
      - if: 'preflight.boot-read exists'
        healthy: 'The required modules are loaded at boot or on demand'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Add the module to /etc/modules-load.d, and remove any rule in /etc/modprobe.d that blocks it.'

  reboot.kernel:
    component: host
    before: [reboot]
    stops: true
    title: 'Next kernel'
    outcomes:
      - if: 'preflight.kernel-file exists'
        failed: 'The newest kernel is incomplete: {preflight.kernel-file} is missing or empty'
      - if: 'preflight.next-kernel exists'
        degraded: 'The node will probably boot a different kernel: {preflight.next-kernel}'
      - if: 'preflight.boot-read exists'
        healthy: 'No newer kernel is installed in /boot'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Have console access ready. If files are missing, free up space in /boot and reinstall the kernel package.'

  reboot.firewall:
    component: firewall
    before: [reboot]
    title: 'Firewall after the reboot'
    outcomes:
      - if: 'preflight.firewall exists'
        failed: 'The boot loads firewall rules that are not in effect now: {preflight.firewall}'
      - if: 'preflight.firewall-edited exists'
        unknown: '{preflight.firewall-edited} was edited after its service loaded it'
      - if: 'preflight.boot-read exists'
        healthy: 'No pending firewall rules were found'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Save the rules that are in effect, or disable the firewall service if it is meant to be off.'

  reboot.hostname:
    component: kubelet
    before: [reboot]
    stops: true
    title: 'Hostname after the reboot'
    outcomes:
      - if: 'preflight.next-hostname exists'
        failed: 'The hostname changes to {preflight.next-hostname}, which the kubelet certificate does not allow'
      - if: 'preflight.identity-read exists'
        healthy: 'The node keeps its name'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Save the current hostname.'
        command: 'hostnamectl set-hostname "$(uname -n)"'

  reboot.address:
    component: network
    before: [reboot]
    stops: true
    title: 'IP addresses after the reboot'
    outcomes:
      - if: 'preflight.unsaved-address exists'
        failed: 'An address in the Kubernetes configuration was added manually: {preflight.unsaved-address}'
      - if: 'preflight.dhcp-address exists'
        degraded: 'An address in the Kubernetes configuration comes from DHCP: {preflight.dhcp-address}'
      - if: 'preflight.unlisted-address exists'
        degraded: 'An address in use is in no network configuration file, so something else must assign it: {preflight.unlisted-address}'
      - if: 'preflight.identity-read exists'
        healthy: 'The addresses in use are saved'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Add the address to the network configuration, or verify its DHCP reservation.'

  reboot.images:
    component: runtime
    before: [reboot]
    title: 'Images needed at boot'
    outcomes:
      - if: 'runtime.use-local-sandbox-image is absent'
        failed: 'No pod starts until the sandbox image {subject} is pulled'
      - if: 'static-pods.absent-image exists'
        failed: 'A static pod cannot start until {static-pods.absent-image} is pulled'
      - if: 'preflight.absent-image exists'
        failed: 'A running container cannot start again until its image is pulled: {preflight.absent-image}'
      - if: 'preflight.moved-tag exists'
        failed: 'A container restarts with another image, because its tag was moved: {preflight.moved-tag}'
      - if: 'preflight.node-name same as preflight.absent-tag[*] of any node'
        failed: 'A running container cannot start again until its image is pulled: {other.subject}'
      - if: 'preflight.node-name same as preflight.pull-always[*] of any node'
        degraded: 'With imagePullPolicy Always, these start only if their registry responds, which was not tested: {other.subject}'
      - if: 'runtime.use-local-sandbox-image is present or runtime.pause-image-count at least 1'
        healthy: 'No sandbox or static pod image is known to be missing'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Pull or import the image now.'

  reboot.boot-services:
    component: host
    before: [reboot]
    title: 'Stopped services that start at boot'
    outcomes:
      - if: 'preflight.port-conflict exists'
        failed: 'A stopped service will start at boot and take a port that is in use: {preflight.port-conflict}'
      - if: 'preflight.untested exists'
        unknown: 'Added or edited since the last boot, so its effect at boot is untested: {preflight.untested}'
      - if: 'preflight.stopped-unit exists'
        degraded: 'Stopped now, but started at boot: {preflight.stopped-unit}'
      - if: 'preflight.boot-read exists'
        healthy: 'No stopped service starts at boot'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Disable the service if it is not meant to run.'

  reboot.unsaved:
    component: network
    before: [reboot]
    title: 'Unsaved settings'
    outcomes:
      - if: 'preflight.unsaved-state exists'
        failed: 'In effect now, but in no configuration file: {preflight.unsaved-state}'
      - if: 'preflight.boot-read exists'
        healthy: 'No manual network setting, mount or server process was found'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Save each setting, unless a service or DaemonSet applies it at boot.'

  reboot.volumes:
    component: kubelet
    before: [reboot]
    title: 'hostPath volumes'
    outcomes:
      - if: 'preflight.node-name same as preflight.temporary-volume[*] of any node'
        failed: 'A pod keeps data in a temporary directory: {other.subject}'
      - if: 'preflight.manual-path same as preflight.required-path[*] of any node'
        failed: '{other.subject} needs {other.preflight.required-path}, which no unit or tmpfiles.d entry creates at boot'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'No volume is in a temporary directory'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'Move the data to a persistent directory.'

  reboot.resolver:
    component: network
    before: [reboot]
    title: 'Upstream DNS servers of new CoreDNS pods'
    outcomes:
      - if: 'preflight.loopback-resolver exists and coredns.forward contains /etc/resolv.conf on any node'
        failed: 'A new CoreDNS pod forwards queries to itself and exits: nameserver {preflight.loopback-resolver}'
      - if: 'preflight.boot-read exists'
        healthy: 'CoreDNS does not inherit a loopback resolver'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Set the kubelet''s resolvConf to a file that lists the upstream servers.'
    sources: ['https://coredns.io/plugins/loop/#troubleshooting']

cause: apparmor-parser-missing
component: host
title: AppArmor is enabled but apparmor_parser is not installed
sentence: AppArmor is enabled in the kernel on {node}, but apparmor_parser, which the runtime requires, is missing
object: {program: apparmor_parser, actual: missing, expected: present}
messages:
  - 'exec: "apparmor_parser": executable file not found in $PATH'
  - 'AppArmor enabled on system but the docker-default profile could not be loaded'
why: >-
  The runtime loads its AppArmor profile with apparmor_parser. Without this binary, container creation fails even though sandboxes are Ready.
impact: No containers can be created on the node (CreateContainerError), although sandboxes are Ready.
diagnosis: 'AppArmor is enabled, apparmor_parser is missing, and a related error was logged in the last hour.'
proof:
  all:
    - host.apparmor is enabled
    - host.apparmor-parser is missing
    - any: [seen host.log.apparmor-profile-refused within 60 minutes, seen host.log.apparmor-parser within 60 minutes]
supports:
  - {if: seen kubelet.log.kubeadm-gave-up, weight: 0.35}
  - {if: seen host.log.apparmor-profile-refused, weight: 3.5}
  - {if: seen host.log.apparmor-parser, weight: 2}
  - {if: seen host.log.apparmor-attr, weight: 1.5}
  - {if: host.apparmor is enabled and host.apparmor-parser is missing, weight: 2}
prior: 0.1
decidedBy: [host.security, runtime.journal]
steps:
  - text: Install the AppArmor tools.
    command: apt-get install apparmor || zypper install apparmor-parser
    risk: The package manager may restart services.
  - text: Restart the runtime.
    command: systemctl restart containerd
  - text: If AppArmor is not needed, disable it with the apparmor=0 boot parameter.
    risk: Containers run without AppArmor confinement
sources:
  - https://kubernetes.io/docs/tutorials/security/apparmor/
  - https://github.com/containerd/containerd/issues/8087

facts:
  host.apparmor-parser: {type: text, from: [host.security], pattern: '^apparmor-parser (?P<value>\S+)'}

signatures:
  host.log.apparmor-attr:
    component: host
    title: AppArmor profile is not loaded
    in: ['*']
    pattern: 'apply apparmor profile[^\n]*(?:no such file|permission denied|not found)|apparmor failed to apply profile|generate apparmor spec opts: apparmor is not supported'

  host.log.apparmor-parser:
    component: host
    title: AppArmor is enabled but apparmor_parser is missing
    in: ['*']
    pattern: apparmor_parser[^\n]*(?:executable file not found|no such file)|apparmor not enabled .*but required|enabled, but apparmor_parser missing

  host.log.apparmor-profile-refused:
    component: host
    title: AppArmor is enabled but apparmor_parser was not found
    in: ['*']
    pattern:
      - 'apparmor_parser[^\n]*(?:executable file not found|no such file|not found)'
      - 'get apparmor_parser version'
      - 'AppArmor enabled on system but the docker-default profile could not be loaded.*(?:not found|no such file)'
      - '(?:load|generate|check) (?:default )?apparmor (?:profile|spec)[^\n]*(?:apparmor_parser|executable file not found|no such file)'
      - 'ensure default apparmor profile.*(?:not found|no such file)'

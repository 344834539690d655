signatures:
  unit-condition:
    order: 5
    kind: reason
    in: ['*.status', '*.unit']
    pattern: '(?P<object>(?:Condition|Assert)\w+=\S.*?) was not met|skipped because of (?:an unmet|a failed) condition check \((?P<condition>[^)]+)\)'
    ends: true
    proof: {line: '^(?:Condition|Assert)\w+='}
    title: 'systemd skips {component}: a unit condition is not met'
    object: {setting: '{object}', in: '{component}'}
    why: >-
      systemd skips a unit with an unmet condition, with no error and no retry. A user or a package added the condition;
      it must be met or removed.
    steps:
      - text: Find the unmet start condition in the unit or its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
      - {text: 'Satisfy or remove the unit''s start condition, then reload systemd and start the unit.'}
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html']

  unit-dependency:
    order: 6
    kind: reason
    pattern: "Dependency failed for (?P<object>.*?)\\.?$|Job (?P<job>\\S+)/start failed with result 'dependency'"
    ends: true
    proof: {in: [host.units, '*.unit-files'], line: '^(?:Requires|BindsTo|Requisite)=|\bfailed\b'}
    title: '{component} does not start: a unit dependency failed'
    object: {program: '{component}'}
    why: systemd starts a unit only after the units it requires. Fix the failed unit or remove the dependency.
    steps:
      - text: List the failed units and the service's dependencies.
        command: systemctl list-units --failed; systemctl list-dependencies {unit.kubelet}
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html']

  unit-program:
    order: 7
    kind: reason
    in: ['*.status']
    pattern: >-
      Process: \d+ (?P<setting>Exec\w+)=(?P<object>\S+).*\(code=exited, status=(?P<detail>203/EXEC)\)|Failed at step EXEC spawning (?P<program>\S+): |Failed to locate executable (?P<missing>\S+):
    ends: true
    proof: {line: '^ExecSt\w+=.*'}
    title: '{component} does not start: a binary in its unit cannot be executed'
    object: {file: '{object}'}
    why: >-
      systemd aborts startup if a binary in the unit is missing, not executable or built for another architecture
      (status 203/EXEC). The component itself never ran.
    steps:
      - text: Check that the binaries in the Exec lines exist and are executable.
        command: systemctl cat {unit.kubelet} containerd | grep Exec
      - {text: 'Restore the binary or remove its Exec line, then reload systemd and start the unit.'}
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html']

  unit-account:
    order: 8
    kind: reason
    in: ['*.status']
    pattern: '\(code=exited, status=(?P<object>21[67]/(?:USER|GROUP))\)|Failed at step (?P<step>USER|GROUP) spawning|Failed to determine (?P<what>user|group) credentials|status=(?P<status>21[67]/(?:USER|GROUP))'
    ends: true
    proof: {line: '^(?:User|Group|SupplementaryGroups)='}
    title: '{component} does not start: the user or group in its unit does not exist'
    object: {setting: User/Group, in: '{component}'}
    repair:
      changes:
        - {setting: Service.User, in: '{component}', do: remove}
        - {setting: Service.Group, in: '{component}', do: remove}
    why: >-
      systemd switches to the unit's user and group before running the binary. If either is missing, the unit fails with
      status 217/USER or 216/GROUP.
    steps:
      - text: Check User= and Group= in the unit.
        command: systemctl cat {unit.kubelet} containerd | grep -E '^(User|Group)='
      - {text: 'Remove the User= or Group= line (the kubelet and runtime run as root), reload systemd and start the unit.'}
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html']

  unit-step:
    order: 9
    kind: reason
    in: ['*.status']
    pattern: 'status=(?P<object>2[0-4]\d/[A-Z_]+)\)?|Failed at step (?P<step>[A-Z_]+) spawning (?P<program>\S+): (?P<detail>.*)'
    ends: true
    proof: {line: '^(?:WorkingDirectory|RootDirectory|ReadWritePaths|BindPaths|EnvironmentFile|StateDirectory|Limit\w+|Capability\w+|Private\w+|Protect\w+)='}
    title: '{component} does not start: systemd cannot set up its execution environment'
    object: {program: '{component}'}
    why: >-
      Before starting a process, systemd sets up its directory, limits, mounts and privileges. The status shows which
      step failed.
    steps:
      - text: Review the unit and all its drop-ins.
        command: systemctl cat {unit.kubelet} containerd
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html']

  unit-environment:
    order: 9
    kind: reason
    pattern: 'Failed to load environment files'
    ends: true
    proof: {line: '^EnvironmentFile=/'}
    title: '{component} does not start: an EnvironmentFile is missing'
    object: {setting: EnvironmentFile, in: '{component}', actual: missing}
    why: systemd reads every EnvironmentFile before starting the process. Only paths prefixed with "-" are optional.
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
      - text: Create the EnvironmentFile or prefix its path with "-", then reload systemd and start the unit.
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html']

  unit-memory:
    order: 10
    kind: reason
    in: ['*.status', '*.unit']
    pattern: "killed by the OOM killer|Result=oom-kill|Result: oom-kill|result 'oom-kill'"
    ends: true
    proof: {line: '^Memory(?:Max|High|Limit|SwapMax)='}
    title: '{component} is OOM-killed: memory limit exceeded'
    object: {setting: MemoryMax, in: '{component}'}
    why: >-
      The process reaches the memory limit of its unit or the node. The kernel kills it, systemd restarts it, and the
      cycle repeats.
    steps:
      - text: Compare MemoryMax with MemoryCurrent.
        command: systemctl show {unit.kubelet} containerd -p Id,MemoryMax,MemoryCurrent
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.resource-control.html']

  unit-watchdog:
    order: 10
    kind: reason
    in: ['*.status']
    pattern: 'Watchdog timeout|Result: watchdog|result ''watchdog'''
    ends: true
    proof: {line: '^WatchdogSec='}
    title: 'systemd kills {component}: watchdog timeout'
    object: {setting: WatchdogSec, in: '{component}'}
    # A later kubelet sends the heartbeat, so the watchdog kills it only when it hangs.
    repair: {if: kubelet.version older than 1.32, setting: Service.WatchdogSec, in: '{component}', do: remove}
    why: >-
      With WatchdogSec set, systemd expects a heartbeat at that interval. The process is hung, or its version does not
      support the watchdog. The kubelet has supported it since 1.32.
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
    sources: ['https://kubernetes.io/docs/reference/node/systemd-watchdog/']

  unit-start-timeout:
    order: 11
    kind: reason
    pattern: 'start(?:-pre|-post)? operation timed out'
    ends: true
    proof: {line: '^(?:Type|Timeout\w*Sec|ExecStartP\w+)='}
    title: 'systemd kills {component}: startup timeout'
    object: {setting: TimeoutStartSec, in: '{component}'}
    why: >-
      A pre-start command hangs, the process is slow, or the unit's Type expects a readiness signal that the process
      does not send.
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.service.html']

  unit-helper:
    order: 11
    kind: reason
    pattern: 'Control process exited, code=exited'
    ends: true
    proof: {line: '^ExecStartP\w+=[^-]'}
    title: '{component} does not start: ExecStartPre or ExecStartPost fails'
    object: {setting: ExecStartPre/ExecStartPost, in: '{component}'}
    why: A failed ExecStartPre or ExecStartPost aborts startup unless the command is prefixed with "-".
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.service.html']

  unknown-option:
    order: 12
    kind: reason
    pattern:
      - 'does not take any arguments, got \[(?P<argument>.*)\]'
      - 'unknown (?:shorthand )?flag: (?P<object>''?\S+)'
      - 'flag provided but not defined: (?P<flag>-\S+)'
      - 'unrecogni[sz]ed feature gate: (?P<gate>\S+)'
      - 'unknown field "?(?P<field>[\w.\[\]]+)"?'
      - 'unknown command "(?P<command>[^"]+)"'
      - 'cannot set feature gate (?P<feature>\S+) to'
    ends: true
    title: '{component} rejects an unknown flag, field or feature gate'
    object:
      - {setting: '{field}', in: '{component}'}
      - {setting: 'featureGates.{gate}', in: '{component}'}
      - {setting: 'featureGates.{feature}', in: '{component}'}
      - {flag: '{object}', in: '{component}'}
    why: >-
      A flag, field or feature gate is misspelled, was removed in this version, or requires a newer one. The component
      exits instead of ignoring it.
    steps:
      - {text: 'Correct or remove the option named in the error. See the version''s changelog for removed options.'}
    sources: ['https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG']

  invalid-value:
    order: 13
    kind: reason
    pattern:
      - 'invalid argument "(?P<value>[^"]*)" for "(?:-\w, )?(?P<object>--[\w-]+)" flag'
      - 'invalid value "(?P<given>[^"]*)" for flag (?P<flag>-[\w-]+)'
      - '\binvalid (?:configuration|value|argument)s?:? (?P<detail>.+)'
      - 'quantities must match the regular expression'
      - '(?P<setting>[\w.]+): Invalid value: (?P<what>"[^"]*"|\S+)'
      - 'unknown tls version "(?P<tls>[^"]*)"'
      - 'parse error on (?P<place>.+)'
    ends: true
    title: '{component} rejects an invalid value'
    object:
      - {flag: '{flag}', in: '{component}', actual: '{given}'}
      - {flag: '{object}={value}', in: '{component}'}
      - {setting: '{setting}', in: '{component}', actual: '{what}'}
      - {program: '{component}'}
    why: >-
      The option exists, but its value has the wrong type or format, or is out of range. The component logs the option
      and exits.
    steps:
      - {text: 'Set a valid value for the option named in the error, then restart the component.'}
    sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/']

  malformed:
    order: 14
    kind: reason
    pattern:
      - '(?:error converting YAML to JSON: )?yaml: (?P<object>line \d+): '
      - 'toml: (?P<toml>(?:line \d+|\(\d+, \d+\)).*)'
      - 'cannot unmarshal (?P<kind>\S+) into Go (?:struct field|value of type) (?P<field>\S+)'
      - 'invalid character (?P<character>''.+?'') (?:looking for|after|in)'
      - 'no kind "(?P<model>\w+)" is registered for (?:the internal )?version'
      - 'failed to (?:load|parse|decode) .*config\w*(?: file)?:? (?P<detail>.+)'
      - 'failed to find any PEM data in (?P<input>certificate|key) input'
      - 'does not contain valid (?:PEM|certificates?)'
      - 'failed to parse private key'
    ends: true
    title: '{component} cannot parse a file'
    object: {program: '{component}'}
    why: The file exists but is corrupt, empty or truncated, or has the wrong format or version.
    steps:
      - {text: 'Fix the part of the file that the error points to, or restore the file from a backup or another node.'}
    sources: ['https://kubernetes.io/docs/reference/config-api/']

  key-mismatch:
    order: 15
    kind: reason
    pattern: 'private key does not match public key|private key type does not match|key values mismatch'
    ends: true
    title: '{component} has a certificate and private key mismatch'
    object: {program: '{component}'}
    why: A certificate works only with its own private key. One of the two files was replaced without the other.
    steps:
      - text: Compare the public key checksums of each certificate and key; they must match.
        command: 'for c in {path.pki}/*.crt; do k=${c%.crt}.key; [ -f "$k" ] && echo "$c $(openssl x509 -in "$c" -noout -pubkey | md5sum) $(openssl pkey -in "$k" -pubout | md5sum)"; done'
    sources: ['https://kubernetes.io/docs/setup/best-practices/certificates/']

  old-state:
    order: 16
    kind: reason
    pattern: '(?:delete|remove) (?:the )?[^"]*(?:file|folder|directory) "(?P<object>/[^"]+)"|could not restore state from checkpoint: (?P<detail>.*)'
    ends: true
    title: '{component} has on-disk state that conflicts with its new configuration'
    object: {program: '{component}'}
    why: >-
      The component saves its state in a file and does not start if that state no longer matches its configuration. The
      error names the file to remove.
    steps:
      - {text: 'Drain the node, move the state file elsewhere and start the component. Or roll back the configuration change.'}
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/']

  port-taken:
    order: 17
    kind: reason
    pattern: 'listen (?:tcp|udp)\d? (?P<object>\S*?:(?P<port>\d+)): bind: address already in use|(?P<address>\S+:\d+): bind: address already in use'
    ends: true
    proof: {in: [network.listeners], line: ':{port}\s'}
    title: '{component} cannot bind its port: address already in use'
    object: {resource: '{object}'}
    why: Only one process can listen on a port. The port stays in use until the process that bound it first exits.
    steps:
      - text: Find the process listening on the port.
        command: ss -lntp
      - {text: 'Stop the process using the port, or move it to another port; the component then starts automatically.'}
    sources: ['https://man7.org/linux/man-pages/man2/bind.2.html']

  address-not-here:
    order: 18
    kind: reason
    pattern: 'listen (?:tcp|udp)\d? (?P<object>\S+): bind: cannot assign requested address'
    ends: true
    proof: {in: [network.addresses], line: '\binet6? '}
    title: '{component} tries to bind an IP address not assigned to the node'
    object: {resource: '{object}', actual: missing}
    why: The configured IP address belongs to another host or is this node's old address.
    steps:
      - text: List the node's IP addresses.
        command: ip -brief address
    sources: ['https://man7.org/linux/man-pages/man2/bind.2.html']

  file-missing:
    order: 20
    kind: reason
    pattern:
      - '(?:open|stat|lstat|read|readlink|chdir|fork/exec|unable to (?:load|read)[^:]*:|could not (?:open|read)[^:]*:) (?P<object>/[^\s:"'',]+): no such file or directory'
      - 'exec: "(?P<program>[^"]+)": executable file not found'
      - '(?P<path>/[^\s:"'',]+)"?:? (?:does not exist|No such file or directory|no such file or directory)'
    unless: 'subnet\.env: no such|calico/nodename: no such' # written by a CNI agent, so its failure is the cause
    proof: {line: '^path: /'}
    title: '{component} exits: a required file is missing'
    object:
      - {program: '{program}', actual: missing}
      - {file: '{object}', actual: missing}
    why: >-
      The file was moved, deleted or never created, or its path is misspelled. For a pod, it may exist on the node but
      not be mounted into the container.
    steps:
      - text: Check that the file exists on the node.
        command: ls -l {object}
      - {text: 'Restore the file, correct its path, or mount it into the pod.'}
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#hostpath']

  file-forbidden:
    order: 21
    kind: reason
    checks: [cni.executable, host.program-mounts]
    unless: 'subnet\.env: no such|calico/nodename: no such' # see file-missing
    pattern:
      - '(?:open|l?stat|mkdir|chmod|chown|unlink|rename|fork/exec|exec|create|remove|write) "?(?P<object>/[^\s:"'',]+)"?:? (?P<detail>permission denied|operation not permitted|read-only file system|is a directory|not a directory|exec format error|text file busy|input/output error|no such file or directory)'
      - '(?P<path>/[^\s:"'',]+)"?: (?P<reason>permission denied|is a directory|not a directory|exec format error|read-only file system|input/output error)'
    proof: {line: '^(?:Protect\w+|ReadOnlyPaths|InaccessiblePaths|User)=|^runAs\w+: '}
    title: '{component} cannot access a required file or directory'
    object: {file: '{object}'}
    why: The path exists but has the wrong type or permissions, or its filesystem does not allow the operation.
    steps:
      - text: 'Check the path''s permissions, type and mount:'
        command: 'namei -l {object}; findmnt -T {object}'
    sources: ['https://man7.org/linux/man-pages/man7/path_resolution.7.html']

  no-room:
    order: 22
    kind: reason
    pattern: '(?P<object>no space left on device|too many open files|cannot allocate memory|disk quota exceeded|resource temporarily unavailable|file table overflow|failed to create new OS thread|pthread_create failed|newosproc|runtime: out of memory)'
    proof: {in: ['*.unit-files', host.disks, host.memory], line: '^(?:LimitNOFILE|LimitNPROC|TasksMax|MemoryMax)=|\s(?:9[5-9]|100)%\s'}
    title: '{component} hits a resource limit on the node'
    object: {program: '{component}'}
    why: The kernel denies the request because a unit or node limit has been reached.
    steps:
      - text: Check disk space, inodes and unit limits.
        command: 'df -h; df -i; systemctl show {unit.kubelet} containerd -p Id,LimitNOFILE,TasksMax,MemoryMax'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html#Process%20Properties']

  forbidden:
    order: 30
    kind: reason
    quotes: true
    checks: ['certificates.{component}-conf', 'certificates.{component}-client', certificates.apiserver]
    pattern: >-
      (?P<object>[\w.-]+(?: "[^"]*")?) is forbidden: (?P<detail>(?:User|unable to validate|maximum|minimum|pod rejected)[^\n]{0,200})
    title: API requests from {component} fail with Forbidden
    why: >-
      The API server is up, but a role, quota, admission plugin or webhook denies the request. The error names the user,
      the request and the rule.
    steps:
      - text: Check the role bindings of the user named in the error.
        command: kubectl get clusterrolebindings,rolebindings -A -o wide
      - {text: 'Restore the RBAC permission, raise the quota or fix the admission rule; no restart is needed.'}
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/']

  unauthorized:
    order: 31
    kind: reason
    proof: {line: '^/.*\.(?:crt|pem|key|pub)$|^/\S*/[a-z-]+\.conf$'}
    quotes: true
    checks: ['certificates.{component}-conf', 'certificates.{component}-client', certificates.apiserver]
    pattern: '(?P<object>Unauthorized)\b|You must be logged in to the server|the server has asked for the client to provide credentials'
    title: API requests from {component} fail with Unauthorized
    why: >-
      The certificate or token is no longer valid for this cluster: it was signed by another CA, it expired, or the
      account was deleted.
    steps:
      - text: Check the component's certificate and its expiration date.
        command: kubeadm certs check-expiration
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/authentication/']

  too-many-requests:
    order: 32
    kind: reason
    quotes: true
    pattern: '(?P<object>the server has received too many requests[^\n"]{0,80}|429 Too Many Requests|Too many requests, please try again later)'
    proof: {line: '--max-(?:mutating-)?requests-inflight=\d+|--enable-priority-and-fairness=\w+'}
    title: 'The API server throttles {component}: 429 Too Many Requests'
    why: >-
      The API server returns 429 when in-flight requests exceed its limits. The limits are too low, or a client is
      flooding it.
    steps:
      - text: Check the request limits in kube-apiserver.yaml.
        command: grep -E 'inflight|priority-and-fairness' {path.manifests}/kube-apiserver.yaml
    sources: ['https://kubernetes.io/docs/concepts/cluster-administration/flow-control/']

  not-trusted:
    order: 34
    kind: reason
    checks: ['certificates.{component}-conf', 'certificates.{component}-client', certificates.apiserver]
    pattern: 'x509: (?P<object>[^"\n]{8,160})|tls: (?P<tls>[^"\n]{8,120})'
    proof: {line: '--\S*(?:ca|cert|key)-?file=|^/.*\.(?:crt|pem)$|^/\S*/[a-z-]+\.conf$'}
    title: '{component} does not trust the peer certificate'
    object: {program: '{component}'}
    why: The peer certificate is signed by another CA, issued for another name, or outside its validity period.
    steps:
      - text: Find the CAs the component trusts and compare them with the peer certificate's issuer.
        command: grep -rE -e '-ca-?file=|certificate-authority:' {path.kubernetes}
      - text: Inspect the certificate served at the target address.
    sources: ['https://kubernetes.io/docs/setup/best-practices/certificates/']

  name-unknown:
    order: 35
    kind: reason
    checks: [network.name-order, network.nameservers, network.server-name]
    pattern: 'lookup (?P<object>\S+?)(?: on \S+)?: '
    # A lookup that fails at the cluster DNS Service says nothing about the resolver of the node.
    unless: ' on 10\.(?:96|43)\.0\.10:53: '
    title: '{component} cannot resolve a hostname'
    object: {resource: '{object}'}
    why: The name is misspelled or was removed from DNS or /etc/hosts, or no DNS server responds.
    steps:
      - text: Check that the hostname resolves on the node.
        command: 'getent hosts -- {object}'
    sources: ['https://man7.org/linux/man-pages/man5/resolv.conf.5.html']

  not-reached:
    order: 36
    kind: symptom
    checks: [network.loopback, network.way, network.default-link, runtime.socket-*]
    pattern: >-
      dial (?:tcp|udp|unix) (?P<object>\S+?): (?:connect: )?(?P<detail>connection refused|no route to host|network is unreachable|i/o timeout|permission denied|operation not permitted|invalid argument|no such file or directory)
    proof: {in: [network.listeners, '*.manifest', 'certificates.kubeconfigs', 'kubelet.kubeconfig'], line: '^(?:PrivateNetwork|IPAddress\w+|RestrictAddressFamilies)=|--(?:bind-address|secure-port|listen-client-urls)=|^address = '}
    title: '{component} cannot connect to an endpoint'
    why: The server is down or listens on a different address. The client's configuration shows which address it uses.
    steps:
      - text: List the listening ports on this node.
        command: ss -lntp
    sources: ['https://kubernetes.io/docs/reference/networking/ports-and-protocols/']

  ended-by-signal:
    order: 40
    kind: reason
    quotes: true
    in: ['*.status']
    pattern: 'Main process exited, code=killed, status=(?P<object>\d+/\w+)|\(code=killed, (?:signal|status)=(?P<signal>\w+)\)'
    ends: true
    proof: {in: [host.changes], line: '\.timer$|/cron\.d/'}
    title: '{component} is killed by an external signal'
    why: 'The process did not exit on its own: it received a signal from the kernel, systemd or another process.'
    steps:
      - text: Check the system log around the time the process was killed.
        command: journalctl --no-pager -o short-iso -n 200
    sources: ['https://man7.org/linux/man-pages/man7/signal.7.html']

  panic:
    order: 45
    kind: reason
    pattern: '^(?:panic|fatal error): (?P<object>.{4,200})|unexpected fault address (?P<address>\S+)|segmentation (?:fault|violation)'
    ends: true
    title: '{component} crashes: software bug or node fault'
    object: {program: '{component}'}
    why: 'A panic indicates an unexpected internal state: a bug in this version, corrupt data or faulty memory.'
    steps:
      - {text: 'Search the project''s issues for the first line of the panic, and check whether your version has the fix.'}
    sources: ['https://github.com/kubernetes/kubernetes/issues']

  gave-up:
    order: 50
    kind: symptom
    pattern:
      - '(?i)deadline ?exceeded'
      - '(?i)timed out'
      - '(?i)in the time allotted'
      - '(?i)an error on the server'
      - '(?i)Timeout exceeded'
      - '(?i)handshake timeout'
      - '(?i)context canceled'
      - '(?i)leader ?election lost'
      - '(?i)connection (?:reset|lost)'
      - '(?i)was refused'
      - '(?i)\bEOF$'
      - '(?i)exiting because of error'
      - '(?i)statuscode: 5'
      - '(?i)has been modified'
      - '(?i)shutting down'
      - '(?i)terminated(?:$|[^-])'
      - '(?i)not ready'
      - '(?i)unable to handle the request'
      - '(?i)too old resource'
      - '(?i)leader changed'
      - '(?i)GOAWAY'
      - '(?i)finished without leader elect'
    title: '{component} timed out waiting for a dependency'
    why: 'The timeout is a symptom, not the root cause. See the log of the component that did not respond.'
    steps:
      - text: Check the log of the component that did not respond.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  said:
    order: 90
    kind: reason
    pattern: '^(?:[^/]*?(?P<object>--[a-z][\w-]+|/[\w.-]+/[\w./-]*\w)|\S.{6})'
    unless: '^(?:flannel exited: (?:<nil>|context canceled)|server stopped: http: Server closed)$'
    ends: true
    title: '{component} exits with an error'
    object: {program: '{component}'}
    why: >-
      This is the last message logged before the exit. It matches no failure known to Gordian, but shows which operation
      failed.
    steps:
      - {text: 'Fix {object}, the likely source of the error.'}
      - {text: 'Check the flag or file that the error names against the component''s manifest or systemd unit. If it names none, search for the error message.'}
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  reserved-too-much:
    order: 12
    kind: reason
    ends: true
    proof: {line: '(?:kube|system)(?:Reserved:|-reserved=)'}
    pattern: 'invalid Node Allocatable configuration'
    title: 'kubeReserved and systemReserved exceed the capacity of {node}'
    object: {setting: kubeReserved/systemReserved, in: '{path.kubelet-config}'}
    steps:
      - text: Lower kubeReserved and systemReserved, and check their units of measurement.
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/']

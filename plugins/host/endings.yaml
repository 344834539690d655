# External causes of process termination.
signatures:
  suspended:
    order: 4
    kind: reason
    in: [host.suspended]
    pattern: '^\S+: (?P<object>process \d+) \(\S+\) is in state [Tt] '
    ends: true
    title: '{component} is suspended by a signal or debugger'
    object: {program: '{component}', actual: not running}
    why: After SIGSTOP, a process keeps its ports and appears to be running, but does nothing until resumed.
    steps:
      - text: Resume the suspended process.
        command: 'kill -CONT PID'
    sources: ['https://man7.org/linux/man-pages/man7/signal.7.html']

  unit-refused:
    order: 5
    kind: reason
    in: ['*.status']
    pattern: 'Loaded: bad-setting|has a bad unit file setting|\.service: (?P<detail>.*)\. Refusing\.'
    ends: true
    proof: {line: '^ExecStart='}
    title: systemd rejects the {component} unit as invalid
    object: {program: '{component}'}
    why: >-
      The unit is invalid once its drop-ins are applied, so it does not start. To override ExecStart, first clear it with an empty ExecStart= line.
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.service.html']

  unit-lifetime:
    order: 10
    kind: reason
    pattern: 'Service reached runtime time limit'
    ends: true
    proof: {line: '^RuntimeMaxSec='}
    title: 'systemd stops {component}: RuntimeMaxSec exceeded'
    object: {setting: RuntimeMaxSec, in: '{component}'}
    why: systemd stops a service after RuntimeMaxSec, even if it is healthy.
    steps:
      - text: Review the unit and all its drop-ins.
        command: 'systemctl cat {unit.kubelet} containerd'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.service.html']

  kubeconfig-empty:
    order: 12
    kind: reason
    pattern: 'invalid configuration: no configuration has been provided'
    ends: true
    proof: {line: '--kubeconfig='}
    title: The {component} kubeconfig is empty or not specified
    object: {setting: kubeconfig, in: '{component}'}
    why: >-
      The kubeconfig exists but defines no cluster. If a pod mounts it as FileOrCreate and the original was moved, the kubelet creates an empty file
      in its place.
    steps:
      - text: Find the empty kubeconfig. Restore it from a backup, or delete it and regenerate it with kubeadm.
        command: 'ls -l {path.kubernetes}/*.conf'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/#cmd-phase-kubeconfig']

  store-refuses:
    order: 29
    kind: reason
    pattern: 'etcdserver: (?P<object>permission denied|user name is empty|user name not found|invalid auth token)'
    ends: true
    title: 'etcd rejects {component}: etcd authentication is enabled'
    object: {setting: auth, in: etcd}
    why: >-
      etcd has its own users and roles, which Kubernetes does not use. When they are enabled, the name in the API server
      certificate must be an etcd user with full permissions.
    steps:
      - text: As the etcd root user, list the users. Add one for the API server, or run "etcdctl auth disable".
        command: 'etcdctl --user root user list'
    sources: ['https://etcd.io/docs/v3.5/op-guide/authentication/rbac/']

  container-memory:
    order: 10
    kind: reason
    quotes: true
    in: [workloads.objects]
    pattern: '^\S+ Container (?P<detail>\S+) ended=OOMKilled'
    ends: true
    proof: {line: '^(?:limits:|memory: )'}
    title: '{component} is OOM-killed: memory limit exceeded'
    why: The container reaches its memory limit and is OOMKilled. The kubelet restarts it, and the cycle repeats.
    steps:
      - text: Raise or remove the memory limit in the manifest; kubeadm sets none.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  container-not-started:
    order: 11
    kind: reason
    in: [workloads.objects]
    pattern: '^\S+ Container \S+ (?:ended=(?:StartError|ContainerCannotRun) .*?|waits=(?:CreateContainer\w*Error|RunContainerError|InvalidImageName|ErrImageNeverPull)) said=(?P<detail>.+)'
    ends: true
    title: The {component} container fails to start
    object: {program: '{component}'}
    why: The kubelet or runtime rejects the pod's settings. The process never ran, so there is no log.
    steps:
      - text: 'Compare the error with the container''s image, command, env, volumeMounts and securityContext. If they are correct, check the runtime log.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  container-killed:
    order: 41
    kind: reason
    quotes: true
    in: [workloads.objects]
    pattern: '^\S+ Container (?P<quote>(?P<detail>\S+)) ended=Error exit=137 restarts=(?:[2-9]|\d\d)'
    ends: true
    proof: {in: [workloads.events, host.changes], line: ' {detail} Unhealthy |\.timer$|/cron\.d/'}
    title: '{component} is repeatedly killed with SIGKILL (exit code 137)'
    why: >-
      Exit code 137 means SIGKILL, and the runtime reported no OOM. The kubelet records an event when it kills a container after a failed probe. If
      there is no event, a user or another process sent the signal.
    steps:
      - text: Check the audit log for the process that sent SIGKILL.
        command: 'auditctl -a exit,always -F arch=b64 -S kill -F a1=9; sleep 60; ausearch -sc kill -i'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  rejected-by-server:
    order: 33
    kind: reason
    quotes: true
    checks: ['certificates.{component}-conf', 'certificates.{component}-*client']
    proof: {line: '(?i)cert|tls|cipher|ca-?file|crl|\.(?:crt|pem)$'}
    pattern: 'remote error: tls: (?P<object>[a-z ]+)'
    title: The server rejects the TLS connection from {component}
    steps:
      - text: Compare the client certificate with the server's TLS settings.
    sources: ['https://kubernetes.io/docs/setup/best-practices/certificates/']

  cni-plugin-failed:
    order: 55
    kind: reason
    quotes: true
    proof: {line: '^/.*/net\.d/.*\.conf(?:list)?$'}
    pattern: 'plugin type=\W*(?P<object>[\w-]+).* failed \((?:add|delete)\)'
    title: CNI plugin {object} fails
    steps:
      - text: 'Compare the CNI configuration with that of a healthy node.'
    sources: ['https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/']

  kubeconfig-unusable:
    order: 12
    kind: reason
    ends: true
    pattern: 'unable to load bootstrap kubeconfig: stat \S+/bootstrap-kubelet\.conf: no such'
    title: >-
      {component} retries bootstrap: kubelet.conf or its client certificate is unusable (missing, invalid or expired)
    object: {certificate: '{path.kubelet-kubeconfig}'}
    why: 'kubeadm deletes bootstrap-kubelet.conf after the join. The kubelet only looks for it when it cannot use kubelet.conf.'
    steps:
      - text: Check kubelet.conf and the certificate it references.
        command: 'kubectl config view --kubeconfig {path.kubelet-kubeconfig}; ls -lL {path.kubelet}/pki'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#kubelet-client-cert']

  resolver-invalid:
    order: 19
    kind: reason
    pattern: '(?:parsing|open) resolv conf file'
    title: The resolv.conf file used by the kubelet is missing or invalid
    object: {setting: resolvConf, in: '{path.kubelet-config}'}
    why: The kubelet reads resolv.conf for every new pod.
    steps:
      - text: 'Correct the file specified in the kubelet''s resolvConf setting (default: /etc/resolv.conf).'
        command: 'grep resolvConf {path.kubelet-config}; cat /etc/resolv.conf'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

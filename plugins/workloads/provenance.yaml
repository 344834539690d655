# Lines whose writer differs from the rest of the probe output. The first matching rule wins. A rule that grants trust is anchored
# at the start of the line and never skips over tenant-controlled text.
provenance:
  # This excerpt has the lines of a multi-line value without the line that names their source.
  - in: [kubelet.journal-errors]
    writer: tenant
    lines: ['^(?:\S+ +){0,4}\S+\[\d+\]: (?:\t| {4})']

  # Without a writer, a line continues the one before it: klog's multi-line values, and the second line of an OOM kill.
  - in: [kubelet.journal, apiserver.log, controller-manager.log, scheduler.log]
    lines: ['^(?:(?:\S+ +){0,4}\S+\[\d+\]: |\S+ std(?:out|err) [FP] )?(?:\t| {4}| > )']
  - in: [host.kernel-log]
    lines: ['Memory cgroup out of memory: Killed process .* oom_score_adj:']
  # An unstructured message can hold raw line breaks, followed by anything. journald gives all lines of one write the same time.
  - in: [kubelet.journal*]
    lines: ['^(\S+\.\d{6}\S* \S+ \S+\[\d+\]: )[IWEF]\d{4} [\d:.]+ +\d+ \S+\] [^"]']
  - in: [runtime.journal]
    lines: ['^(\S+\.\d{6}\S* \S+ \S+\[\d+\]: )']
  # The runtime stamps the lines of a container one by one, microseconds apart.
  - in: [apiserver.log, controller-manager.log, scheduler.log, kube-proxy.log]
    lines: ['^(\S+\.\d\d)\d{4,}\S* std(?:out|err) [FP] [IWEF]\d{4} [\d:.]+ +\d+ \S+\] [^"]']

  # Only administrators can create pods and events in these namespaces.
  - in: [workloads.events]
    writer: control-plane
    namespaces: &system [kube-system, kube-flannel, calico-system, calico-apiserver, tigera-operator, cilium]
    lines: ['^\S+ {namespaces}/']
  - in: [workloads.pods]
    writer: control-plane
    namespaces: *system
    lines: ['^{namespaces}[ /]']
  - in: [workloads.policies]
    writer: control-plane
    lines: ['^\S+ \w+ [^/ ]+ ']   # cluster-scoped objects
  - in: [workloads.objects, workloads.policies]
    writer: control-plane
    namespaces: *system
    lines: ['^\S+ \w+ {namespaces}/', '^\S+ Node /']
  - in: [runtime.log-files]
    writer: root
    lines: ['^now \d+$', '^\d+ \d+ /var/log/pods/kube-system_']
  - in: &klogs [kubelet.journal*, controller-manager.log, scheduler.log]
    writer: control-plane
    namespaces: *system
    prefix: &header '^(?:(?:[^\s\]]+ +){0,4}[\w.-]+(?:\[\d+\])?: |\S+ std(?:out|err) [FP] )?[IWEF]\d{4} [\d:.]+ +\d+ \S+\] '
    lines:
      - '"[^"]*"(?: \w+=(?:"(?:[^"\\]|\\.)*"|[^\s"]*))* (?:pod|object|lock)="{namespaces}/'
      - '(?:Error syncing pod \S+ \(|\w+ probe for )"[\w.-]+_{namespaces}[(_]'
      - '(?:object-"{namespaces}"|Couldn''t get \w+ {namespaces})/'

  # Sandbox errors about pod-defined values. The list follows the fields of PodSandboxConfig:
  # https://github.com/kubernetes/cri-api/blob/v0.34.0/pkg/apis/runtime/v1/api.proto
  - in: [kubelet.journal*, runtime.journal]
    writer: tenant
    prefix: '(?:PodSandbox|[Ff]ailed to \w+ sandbox|failed to ensure that the pod).*'
    lines:
      - 'sethostname|FQDN'                                                         # hostname
      - '(?i:sandbox DNS)'                                                         # dns_config
      - ' --dport |--to-destination|host ?(?:[Pp]ort|IP)\b'                        # port_mappings
      - '(?i:annotation)|bandwidth info|type=\W+bandwidth\W+ failed \(add\): [^f]|label key and value'   # labels, annotations
      - 'container init.*(?:write \S*/sys/|write sysctl|/proc/sys/\S+ no such file)|sysctl \\*"'   # sysctls
      - 'seccomp (?:profile|spec)|(?i:selinux (?:option|label|level))|/attr/(?:exec|keycreate)|user (?:namespace|string)|unable to setup user|setgroups'   # security_context
      - 'memory limit too low|unable to set memory limit|(?:cpu\.(?:cfs_quota_us|max)|memory\.(?:limit_in_bytes|max))\W+ (?:invalid argument|device or resource busy)'   # resources

  # A CNI plugin can read a pod's annotations and quote them in any words. Its error counts for the node only if the plugin
  # reads none, or the error begins with words that are about the node. The prefix ends where the plugin's text begins.
  - in: &sandboxes [kubelet.journal*, runtime.journal]
    writer: control-plane
    prefix: '^(?:[^\s\]]+ +){0,4}(?:[\w.-]+(?:\[\d+\])?: )?(?:[IWEF]\d{4} [\d:.]+ +\d+ \S+\] |time="[^"]+" level=\w+ msg=)"?(?:Failed to (?:create|stop) sandbox|(?:[Cc]reate|Run|Stop)PodSandbox |(?:Error syncing pod|killPodWithSyncResult)[^:]*(?:(?:skipping|failed): [^:]*)?PodSandbox)(?:[^:]*(?:[Ee]rror|failed|\)\\*"?|for pod [^\s:]+|Name|Uid|Namespace|Attempt):)*[^:]*(?:network for sandbox [^\s:]+|" network|CNI network [^\s:]+): (?:plugin type=\W+multus\W+ (?:name=\S+ )?failed \(\w+\): )?(?:(?:Multus: )?\[[\w./:-]+\]: error adding container to network [^\s:]+: )?'
    lines:
      - 'plugin type=\W+(?:bridge|ptp|flannel|loopback|host-local|firewall|tuning|portmap|bandwidth|weave-net)\W'
      - '(?:plugin type=\S+ (?:name=\S+ )?failed \(\w+\): )?(?:failed to delegate add: )?(?:failed to (?:find plugin|load flannel|open iptables|set bridge addr|(?:make|create) (?:veth|bridge)|add route|allocate for range \d+: no IP|request (?:\d+ )?IPv[46] addresses)|(?:l?stat|open|fork/exec) /(?:etc|opt|run|usr|var|proc)/|loadFlannelSubnetEnv|netplugin failed|incompatible CNI versions|cni plugin not initialized|running \[|(?:Get|Post) \\*"?https?://|connection is unauthorized|error (?:getting ClusterInformation|creating calico client|adding host side routes)|could not initialize etcdv3|Calico is currently not ready|no configured Calico pools|cannot (?:find a qualified ippool|allocate new block)|resource does not exist: Node\(|the given pool \([\da-f.:/]+\) does not|[Uu]nable to (?:connect to Cilium|create Cilium|create endpoint: (?:\[PUT \S+\[429\]|Cilium API client timeout)|allocate IP (?:address: Post|via local cilium agent: \[POST /ipam\]\[502\] postIpamFailure\W+(?:range is full|all |No more IPs|no IPs)))|CmdAdd \(shim\): failed to send CNI request)'
      - '(?:Multus: \[[\w./-]+\]: (?:[\w ]+: )+)?cannot find a network-attachment-definition \([\w.-]+\) in namespace \([\w-]+\)[^()]*$'
  - in: *sandboxes
    writer: control-plane
    namespaces: *system
    prefix: '^(?:[^\s\]]+ +){0,4}(?:[\w.-]+(?:\[\d+\])?: )?'
    lines:
      - '[IWEF]\d{4} [\d:.]+ +\d+ \S+\] [Cc]reatePodSandbox for pod "[\w.-]+_{namespaces}\('
      - 'time="[^"]+" level=error msg="RunPodSandbox for &PodSandboxMetadata\{Name:[\w.-]+,Uid:[\w-]+,Namespace:{namespaces},'
  - in: *sandboxes
    writer: tenant
    lines: ['(?:\d\] |level=\w+ msg=).*(?:PodSandbox|Failed to \w+ sandbox).*(?:network for sandbox \S+|" network|CNI network \S+): ']

  - in: *klogs
    writer: control-plane
    prefix: *header
    lines:
      # A sandbox is set up before any of the pod's images, commands or volumes are used.
      - '"?(?:Failed to (?:create|generate) sandbox|CreatePodSandbox for pod|createPodSandbox for pod|GeneratePodSandboxConfig)'
      - '(?:"Error syncing pod, skipping" err="|Error syncing pod \S+ \S+, skipping: )(?:network is not ready|failed to \\?"(?:Create|Kill)PodSandbox|failed to ensure that the pod)'
      # Only administrators configure admission webhooks.
      - '(?:"Unhandled Error" err=")?sync \S+ failed with Internal error occurred: failed calling (?:admission )?webhook '
      # Static pods have a UID without dashes.
      - 'Operation for "\{volumeName:kubernetes\.io/host-path/[\w-]+ podName:[0-9a-f]+ '
  # The line that closes a multi-line value. The lines inside it are indented, so they cannot imitate it.
  - in: *klogs
    writer: control-plane
    namespaces: *system
    lines: ['^(?:[^\s\]]+ +){0,4}[\w.-]+\[\d+\]:  > pod="{namespaces}/']

  # Runtime errors that are matched in full and allow no free text. Other container start errors count against the node only if
  # the kubelet reports them for a pod in a system namespace.
  - in: [kubelet.journal*, runtime.journal]
    writer: root
    prefix: '^(?:\S+ +){0,5}(?:E\d{4} [\d:.]+ +\d+ \S+\] |time="\S+" level=error msg=)"(?:CreateContainer [\w ]*(?:\\"\w+\\" for \S+ )?|PullImage \S+ )failed" err(?:or)?="(?:rpc error: code = \w+ desc = )?'
    lines:
      - '(?:failed to create containerd container: get \w+ version: exec: \S+ executable file not found in \$PATH|container create failed: unknown version specified)(?:\\n)?"'
      - '(?:failed to [a-z ]+(?: \S+)?: )+(?:Head \S+ proxyconnect tcp: dial tcp \S+ [a-z/: ]+|blob \S+ expected at \S+ blob not found: not found)"'

  # Termination messages, and errors that quote a field of the object.
  - in: [workloads.objects, workloads.duties]
    writer: tenant
    lines: ['^\S+ (?:Container|Spec|Service|HorizontalPodAutoscaler|PodDisruptionBudget) ', '^\S+ \w+ \S+ (?:\w+Gates=|initContainer=|failed=|unplaced |undeleted |nodes=|\w+Name=|wanted=.* refused=.)']

  # Messages about a pod or an event repeat its probe and hook output, commands, image names and volume options.
  - in: *klogs
    writer: tenant
    lines:
      - '\b(?:pod|object)"?[=:](?:"[a-z0-9-]+/|\{"name")'
      - '\b[a-z0-9.-]+_[a-z0-9-]+\([0-9a-f]{8}-'
      # Volumes, and the objects that they refer to: those names are not validated.
      - '\b(?:configmap|secret|projected|downwardapi|atomic_writer|csi_mounter|empty_dir|operation_generator)\.go:\d+\]'
      - '\bobject[ -]\\?"[a-z0-9-]+\\?"/|\(UniqueName: |/pods/[0-9a-f-]{36}/volume'
      - '&(?:v1\.)?(?:Event|Container)\{'
      - '\b(?:prober|nestedpendingoperations)\.go:\d+\]| lifecycle hook '
      - '(?:ExecSync|(?:Create|Start)Container|PullImage)\b.* from (?:runtime|image) service failed'
  # The same holds for messages about one API request, or about any namespaced object. k3s logs all of them in one journal.
  - in: [apiserver.log, controller-manager.log, scheduler.log, kube-proxy.log, kubelet.journal*]
    writer: tenant
    lines:
      - '(?i:user-?agent)[=:]|\bURI="|\] Trace\[|\bpath="/apis?/'
      - ' [A-Z][A-Za-z]+/[a-z0-9-]+/[a-z0-9]'
      - '(?:\w=|\bsync(?:ing \w+)? \\?)"[a-z0-9-]+/(?:[a-uw-z0-9]|v[a-z-])[a-z0-9.-]*\\?"'
      - '\b(?:horizontal|cronjob_controller\w*|pv_controller|field[mM]anager|warnings)\.go:\d+\]|\bEvent\(v1\.'
  - in: [runtime.journal]
    writer: tenant
    lines:
      - 'msg="(?:Exec(?:Sync)? for|(?:Create|Start)Container |Container creation error|PullImage )'
      # The runtime passes on the log of Calico's plugin, which quotes annotations. Its result is logged again as a sandbox error.
      - '^(?:\S+ +){0,4}\S+\[\d+\]: \d{4}-\d\d-\d\d [\d:.]+ \[[A-Z]+\]\[\d+\] '

  # Any pod chooses the names that it looks up, and the names of its processes. Static pods have a UID without dashes.
  - in: [coredns.log]
    writer: tenant
    lines: ['\[INFO\] \S+ - \d+ "']
  - in: [host.kernel-log]
    writer: tenant
    lines: [' invoked oom-killer', 'task_memcg=\S*pod[0-9a-f]{8}[_-]']
  # A pod can write its own resolv.conf.
  - in: [connectivity.endpoints]
    writer: tenant
    lines: ['^pod-resolver ']

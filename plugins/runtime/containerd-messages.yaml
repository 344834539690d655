# Errors and harmless warnings of containerd 1.7 and 2.x.
signatures:
  runtime-type-unset:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern:
      - container\.Runtime\.Name must be set
      - invalid runtime name \S*, correct runtime name should
    title: A runtime in the containerd configuration has no valid runtime_type
    object: {setting: runtime_type, in: '{path.runtime-settings}', actual: invalid}
    why: containerd derives the shim from runtime_type. A partial runtimes section, such as one that only sets SystemdCgroup, can replace the default section and leave the type empty.
    steps:
      - text: Find the runtime whose type is empty or misspelled.
        command: containerd config dump | grep -E 'runtimes\.|runtime_type'
      - text: Back up the configuration, set runtime_type to io.containerd.runc.v2 or to the shim of that runtime, and restart containerd.
        command: systemctl restart containerd
        risk: Containers keep running, but the node cannot start or stop pods during the restart. Do one node at a time.
    sources: [https://github.com/containerd/containerd/blob/main/docs/cri/config.md, https://github.com/containerd/containerd/issues/6964]

  runtime-v1-shim-removed:
    order: 10
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: runtime "(?P<object>io\.containerd\.(?:runc\.v1|runtime\.v1\.linux))" binary not installed
    title: The runtime type {object} is still in use, but containerd 2 has no shim for it
    object: {setting: runtime_type, in: '{path.runtime-settings}', actual: '{object}'}
    why: containerd 2.0 removed both v1 shims. A configuration kept from 1.x still names one of them, and reinstalling runc does not help.
    steps:
      - text: Check the containerd version and the runtime types.
        command: containerd --version; containerd config dump | grep runtime_type
      - text: Drain the node, back up the configuration, set runtime_type to io.containerd.runc.v2, and restart containerd.
        command: systemctl restart containerd
        risk: Draining evicts the pods on the node. Do one node at a time.
    sources: [https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md]

  registry-hosts-file-invalid:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: failed to decode (?:/\S+/)?hosts\.toml
    title: containerd cannot parse a hosts.toml file and ignores its registry settings
    object: {file: hosts.toml, actual: invalid}
    why: containerd only logs the error and then contacts the registry directly. The mirrors and TLS settings in the file have no effect.
    steps:
      - text: Review the registry hosts that containerd uses.
        command: grep -r '' /etc/containerd/certs.d --include=hosts.toml
      - text: Back up the file and correct it. Each mirror needs a [host."URL"] table.
        risk: The change applies to the next image pull on this node, without a restart.
    sources: [https://github.com/containerd/containerd/blob/main/docs/hosts.md, https://github.com/containerd/containerd/blob/main/core/remotes/docker/config/hosts.go]

  registry-ca-file-unusable:
    order: 10
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: unable to (?:read|load) CA cert "(?P<object>/[^"]+)"
    title: The registry CA file {object} is missing, unreadable or not PEM
    object: {file: '{object}', actual: invalid}
    why: containerd loads the CA files of a registry before it connects. One unusable file fails every pull from that registry.
    steps:
      - text: Check that the file exists and holds a certificate.
        command: openssl x509 -inform PEM -noout -subject -in {object}
      - text: Install the CA certificate in PEM format at that path, or correct ca in hosts.toml.
        risk: The change applies to the next image pull on this node, without a restart.
    sources: [https://github.com/containerd/containerd/blob/main/docs/hosts.md]

  registry-resolve-not-allowed:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'no resolve hosts: not found'
    title: No host in hosts.toml has the resolve capability for this registry
    object: {setting: capabilities, in: hosts.toml}
    why: containerd turns a tag into a digest only through hosts that have resolve. Without one, it reports "not found" and never contacts the registry.
    steps:
      - text: Review the registry hosts that containerd uses.
        command: grep -r '' /etc/containerd/certs.d --include=hosts.toml
      - text: Add resolve to the capabilities of a host that you trust.
        risk: That host decides which image a tag refers to.
    sources: [https://github.com/containerd/containerd/blob/main/docs/hosts.md]

  registry-returns-html:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'unexpected media type text/html for sha256:'
    title: The registry address returns a web page instead of an image manifest
    object: {resource: registry endpoint}
    why: The request reaches a website, a proxy page or the web interface of a registry. The final "not found" does not mean that the tag is missing.
    steps:
      - text: Review the registry hosts that containerd uses.
        command: grep -r '' /etc/containerd/certs.d --include=hosts.toml
      - text: Request the API root of the registry and of each mirror. A registry does not respond with HTML.
        command: curl -si https://REGISTRY/v2/ | head -n 20
      - text: Correct the server or mirror URL, including its project path, or the image name.
        risk: The change applies to the next image pull on this node, without a restart.
    sources: [https://github.com/containerd/containerd/blob/main/docs/hosts.md, https://github.com/containerd/containerd/issues/7400]

  image-pull-stalled:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: cancel pulling image (?P<object>\S+) because of no progress in \d
    title: containerd canceled the pull of {object} because no data arrived
    object: {image: '{object}'}
    why: A pull is canceled when it reads nothing for image_pull_progress_timeout. The registry, a mirror that is still filling its cache, a proxy or the network stalled.
    steps:
      - text: Check the timeout, and look for errors in the log of the registry or mirror.
        command: containerd config dump | grep image_pull_progress_timeout
      - text: If the source is only slow to respond, raise image_pull_progress_timeout and restart containerd.
        command: systemctl restart containerd
        risk: Containers keep running, but the node cannot start or stop pods during the restart. Do one node at a time.
    sources: [https://github.com/containerd/containerd/blob/main/docs/cri/config.md, https://github.com/containerd/containerd/blob/main/internal/cri/server/images/image_pull.go]

  image-blob-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern:
      - 'unexpected commit digest sha256:[0-9a-f]+, expected sha256:'
      - unexpected commit size \d+, expected \d+
    title: Downloaded image data does not match the digest or size in the manifest
    object: {resource: image blob, actual: invalid}
    why: containerd verifies each blob before it stores it. The registry, a mirror or a proxy sent other or truncated content, or the data was damaged on the node.
    steps:
      - text: Check this node for a full disk and for disk errors.
        command: df -h {path.runtime-data}; journalctl -k -p err -n 30 --no-pager
      - text: Pull the image on another node. If that fails too, bypass the mirror or proxy, or push the image again.
        command: crictl pull IMAGE
        risk: If the pull succeeds, the image is stored on the node.
    sources: [https://github.com/containerd/containerd/blob/main/plugins/content/local/writer.go]

  image-owner-unmapped:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'failed to Lchown "[^"]+" for UID \d+, GID \d+: lchown .*: invalid argument'
    title: A file in the image has an owner outside the ID range of the user namespace
    object: {file: /etc/subuid}
    why: A runtime that is rootless or runs in an unprivileged container can assign only mapped user and group IDs. The layer uses another ID and cannot be unpacked.
    steps:
      - text: Compare the IDs in the error with the mapped ranges.
        command: cat /proc/$(pidof -s containerd)/uid_map /proc/$(pidof -s containerd)/gid_map
      - text: Rebuild the image with owners below 65536, or widen the ranges in /etc/subuid and /etc/subgid on the host.
        risk: New ranges require a restart of the runtime and must not overlap those of other users.
    sources: [https://github.com/containerd/containerd/blob/main/pkg/archive/tar.go]

  unpack-platform-undefined:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'no unpack platforms defined: invalid argument'
    title: The containerd transfer service cannot unpack for this platform and snapshotter
    object: {setting: unpack_config, in: '{path.runtime-settings}'}
    why: ctr 2.0 and the CRI plugin of containerd 2.1 use the transfer service, which unpacks only for the pairs in unpack_config. Another snapshotter or --all-platforms can match none of them.
    steps:
      - text: Compare the snapshotter with the unpack configuration.
        command: containerd config dump | grep -E 'snapshotter =|unpack_config|platform ='
      - text: With ctr, add --local. For pods, add the pair to unpack_config or set use_local_image_pull = true, and restart containerd.
        risk: Containers keep running, but the node cannot start or stop pods during the restart. Do one node at a time.
    sources: [https://github.com/containerd/containerd/blob/main/docs/cri/config.md, https://github.com/containerd/containerd/issues/11606, https://github.com/containerd/containerd/issues/11228]

  cdi-device-unresolved:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: unresolvable CDI devices (?P<object>[\w./-]+=[\w.:-]*\w)
    title: No valid CDI specification on the node describes the device {object}
    object: {resource: '{object}', actual: missing}
    why: The runtime looks up devices in the files in /etc/cdi and /var/run/cdi. The file was never generated, is out of date, or was lost in a reboot.
    steps:
      - text: List the specifications and the directories that containerd reads.
        command: ls -l /etc/cdi /var/run/cdi; containerd config dump | grep cdi
      - text: Restart the device plugin or toolkit pod on the node, or generate the specification with the tool of the vendor.
        risk: New pods cannot get the device until the plugin is back.
    sources: [https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md, https://github.com/containerd/containerd/blob/main/pkg/cdi/oci_opt.go]

  runtime.log.config-migrated:
    component: runtime
    noise: true
    in: ['*']
    title: containerd converts an older configuration format in memory at each start
    pattern: Configuration migrated from version \d+, use .containerd config migrate

  runtime.log.deprecated-property:
    component: runtime
    noise: true
    in: ['*']
    title: The deprecated containerd setting still works; replace it before the release that removes it
    pattern: 'DEPRECATION: The .\w+. property of \S+ is deprecated since containerd v'

# The name of the registry comes from a pod. Nothing is trusted because of it: the operator supplies the CA, which must verify the registry.
fixes:
  trust-registry-ca:
    causes: [registry-ca-untrusted]
    if:
      all:
        - runtime.indirect-registry does not exist
        - any:
            - runtime.certs-directory is /etc/containerd/certs.d
            # config_path conflicts with mirrors in config.toml, and would turn on any files that are ignored now.
            - all:
                - runtime.certs-directory in [none, "/etc/containerd/certs.d:/etc/docker/certs.d"]
                - runtime.file-version in [2, 3, 4]
                - runtime.registry-mirror does not exist
                - runtime.other-registry-file does not exist
    title: Trust your CA for the registry {runtime.untrusted-registry} only
    effect: containerd and the kubelet restart, and waiting pods pull their images again. Containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    ask:
      id: ca
      question: Which PEM file has the CA certificate of {runtime.untrusted-registry}? Cancel if you do not know this registry.
      file: true
      pattern: '\s*(?:-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----\s*)+'
    paths: [/etc/containerd/certs.d/*/gordian-ca.crt]
    actions:
      - place: /etc/containerd/certs.d/{runtime.untrusted-registry}/gordian-ca.crt
        content: '{option.ca}'
        mode: '0644'
        text: Save the CA certificate for {runtime.untrusted-registry}.
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.certs-directory is not /etc/containerd/certs.d and runtime.file-version is 2
        text: Make containerd read /etc/containerd/certs.d.
        changes: [{set: [plugins, io.containerd.grpc.v1.cri, registry, config_path], to: /etc/containerd/certs.d}]
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.certs-directory is not /etc/containerd/certs.d and runtime.file-version in [3, 4]
        text: Make containerd read /etc/containerd/certs.d.
        changes: [{set: [plugins, io.containerd.cri.v1.images, registry, config_path], to: /etc/containerd/certs.d}]
      - unit: '{unit.runtime}'
        do: restart
        text: Check that the CA verifies the registry, and restart containerd.
        # The file does not exist yet when the plan is made.
        check: |
          ca=/etc/containerd/certs.d/{runtime.untrusted-registry}/gordian-ca.crt
          [ ! -e $ca ] || curl -sS --max-time 10 --cacert $ca -o /dev/null https://{runtime.untrusted-registry}/v2/
      # Otherwise, the next pull can be five minutes away.
      - restart-kubelet
    verify:
      command: |
        {use:containerd-is-up}
        {use:kubelet-is-up}
        ca=/etc/containerd/certs.d/{runtime.untrusted-registry}/gordian-ca.crt
        curl -sS --max-time 5 --cacert $ca -o /dev/null https://{runtime.untrusted-registry}/v2/ || exit 1
        {use:registry-is-accepted}
      says: the CA verifies {runtime.untrusted-registry}, and containerd no longer rejects it
      stable: 15
      within: 90

commands:
  registry-is-accepted:
    run: |
      ! journalctl -q --no-pager _PID="$(systemctl show {unit.runtime} -p MainPID --value)" --since -5min |
        grep -F //{runtime.untrusted-registry}/ | grep -q 'unknown authority'

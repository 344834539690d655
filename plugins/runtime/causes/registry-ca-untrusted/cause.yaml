cause: registry-ca-untrusted
component: runtime
title: Node does not trust the CA of an image registry
sentence: '{node} cannot pull from the registry {runtime.untrusted-registry}: it does not trust the CA of its certificate'
object: {certificate: 'CA of {runtime.untrusted-registry}', actual: missing, expected: present}
messages:
  - 'failed to pull and unpack image ... x509: certificate signed by unknown authority'
why: >-
  containerd verifies a registry with the CAs of the node, not those of the cluster or the pod. A private CA must be installed on every node.
  The same error appears if the registry omits an intermediate certificate.
impact: Pods with images from this registry stay in ErrImagePull or ImagePullBackOff on the node.
diagnosis: containerd logged an unknown authority for a registry in the last 10 minutes, and a new connection from the node fails in the same way.
proof: runtime.untrusted-registry exists and seen runtime.log.registry-untrusted within 10 minutes
prior: 0.2
explains: [workloads]
decidedBy: [runtime.journal]
steps:
  - text: Check who issued the certificate, and that this is a registry that your cluster should use.
    command: openssl s_client -connect {runtime.untrusted-registry} </dev/null | openssl x509 -noout -issuer
  - text: >-
      Get the CA certificate from the registry's administrator, and save it as ca.crt in /etc/containerd/certs.d/{runtime.untrusted-registry}.
      containerd reads it if config_path is /etc/containerd/certs.d. Do not turn off verification.
  - text: >-
      If the registry has a hosts.toml or is a mirror, set ca to that file in its host table there. If config.toml has the mirrors, set
      ca_file in the registry's tls table. In the system store, every program on the node would trust the CA for any server.
sources: [https://github.com/containerd/containerd/blob/main/docs/hosts.md]

facts:
  runtime.certs-directory: {type: text, from: [runtime.registry-trust], pattern: '^config-path (?P<value>\S+)$'}
  runtime.indirect-registry: {type: text, from: [runtime.registry-trust], pattern: '^indirect (?P<value>\S+)$'}
  runtime.other-registry-file: {type: text, from: [runtime.registry-trust], pattern: '^other-file (?P<value>.+)'}
  runtime.untrusted-registry: {type: text, from: [runtime.registry-trust], pattern: '^registry (?P<value>\S+) has a certificate from a CA'}

probes:
  runtime.registry-trust:
    component: runtime
    writer: root
    wave: 2
    when: seen runtime.log.registry-untrusted within 10 minutes
    title: TLS connection to the registries that containerd rejects
    ask: journalctl -u containerd --since -10min --no-pager | grep x509
    suggest: false
    run: !file registry-trust.sh
    anyOf: [curl]
    privilege: root
    seconds: 15
    kilobytes: 16

signatures:
  runtime.log.registry-untrusted:
    component: runtime
    health: degraded
    title: containerd does not trust the certificate of a registry
    in: [runtime.journal]
    # Anchored, so that no text from a pod or a registry can imitate it.
    pattern: '^(?:[^\s"]+ +){0,5}time="[^"]+" level=\w+ msg="(?:fetch failed|trying next host)" error="failed to do request: \w+ \\"https://\S+ [a-z: ]*x509: certificate signed by unknown authority'

"""Faults that are one change, for `changes`. They are mistakes in common tasks: tuning, hardening and rollouts."""
import dataclasses
import shlex

from .incident import KUBELET_CONFIG

CONTAINERD_CONFIG = "/etc/containerd/config.toml"
KUBELET = "systemctl restart kubelet || true"
CONTAINERD = "systemctl restart containerd || true"


@dataclasses.dataclass
class ChangeFault:
    """`label`, `before` and `after` are regular expressions for the change in Gordian's report."""
    name: str
    node: str
    label: str
    before: str
    after: str
    script: str
    files: str = ""
    then: str = ""
    undo: str = ""


def edit(name, node, path, sed_script, label, before, after, then=""):
    """Leaves no temporary file beside it, which the kubelet would take for a manifest."""
    script = f"edited=$(sed {shlex.quote(sed_script)} {path}); [ \"$edited\" != \"$(cat {path})\" ]; echo \"$edited\" > {path}"
    return ChangeFault(name, node, label, before, after, script, path, then)


def flag(name, component, flag_name, before, after):
    """Without `before`, the flag is new."""
    sed_script = f"s|--{flag_name}=.*|--{flag_name}={after}|" if before else f"/^    - {component}$/a\\    - --{flag_name}={after}"
    return edit(name, "cp1", f"/etc/kubernetes/manifests/{component}.yaml", sed_script, flag_name, before or "^$", after)


def command(name, node, script, undo, label, before, after):
    return ChangeFault(name, node, label, before, after, script, undo=undo)


def config_map(name, map_name, before, after, restart):
    def replace(old, new):
        return f"kubectl -n kube-system get configmap {map_name} -o json | sed 's|{old}|{new}|' | kubectl replace -f -; kubectl -n kube-system delete pod -l k8s-app={restart} --wait=false"
    return command(name, "cp1", replace(before, after), replace(after, before), map_name, before.split()[-1], after.split()[-1])


FAULTS = [
    edit("reserved-memory-unit", "w1", KUBELET_CONFIG, "$a systemReserved:\\n  memory: 512Gi", "systemReserved", "^$", "512Gi", KUBELET),
    edit("max-pods-too-low", "w1", KUBELET_CONFIG, "$a maxPods: 1", "maxPods", "^$", "^1$", KUBELET),
    edit("cluster-dns", "w1", KUBELET_CONFIG, "s/^- 10.96.0.10/- 10.96.0.53/", "clusterDNS", "10.96.0.10", "10.96.0.53", KUBELET),
    edit("image-gc-thresholds", "w1", KUBELET_CONFIG, "s/^imageGCHighThresholdPercent:.*/imageGCHighThresholdPercent: 60/", "imageGCHigh", "90", "60", KUBELET),
    edit("kubelet-bound-to-loopback", "w1", KUBELET_CONFIG, "$a address: 127.0.0.1", "address", "^$", "127.0.0.1", KUBELET),
    edit("kubelet-client-ca", "w1", KUBELET_CONFIG, "s|clientCAFile:.*|clientCAFile: /etc/kubernetes/pki/client-ca.crt|", "clientCAFile", "/ca.crt", "client-ca", KUBELET),
    edit("kubelet-removed-flag", "w1", "/etc/default/kubelet", "s/$/ --network-plugin=cni/", "network-plugin", "^$", "cni", KUBELET),
    edit("snapshotter", "w1", CONTAINERD_CONFIG, "s/snapshotter = 'overlayfs'/snapshotter = 'zfs'/", "snapshotter", "overlayfs", "zfs", CONTAINERD),
    edit("default-runtime", "w1", CONTAINERD_CONFIG, "s/default_runtime_name = .*/default_runtime_name = 'nvidia'/", "default_runtime_name", "runc", "nvidia", CONTAINERD),
    edit("runc-binary", "w1", CONTAINERD_CONFIG, "s|BinaryName = .*|BinaryName = '/usr/local/bin/crun'|", "BinaryName", "", "crun", CONTAINERD),
    edit("cni-bridge-name", "w1", "/etc/cni/net.d/10-bridge.conflist", "s/\"cni0\"/\"br-pods\"/", "bridge", "cni0", "br-pods"),
    edit("cni-version", "w1", "/etc/cni/net.d/10-bridge.conflist", "s/0.4.0/2.0.0/", "cniVersion", "0.4.0", "2.0.0"),
    flag("admission-plugin", "kube-apiserver", "enable-admission-plugins", "NodeRestriction", "NodeRestriction,PodSecurityPolicy"),
    flag("authorization-mode", "kube-apiserver", "authorization-mode", "Node,RBAC", "RBAC"),
    flag("kubelet-address-types", "kube-apiserver", "kubelet-preferred-address-types", "InternalIP", "ExternalIP"),
    flag("scheduler-lease", "kube-scheduler", "leader-elect-lease-duration", "", "5s"),
    flag("etcd-heartbeat", "etcd", "heartbeat-interval", "", "500"),
    config_map("coredns-zone", "coredns", "kubernetes cluster.local", "kubernetes corp.local", "kube-dns"),
    config_map("kube-proxy-address", "kube-proxy", "bindAddress: 0.0.0.0", "bindAddress: eth0", "kube-proxy"),
    command("service-selector", "cp1", """kubectl -n kube-system patch service kube-dns -p '{"spec":{"selector":{"k8s-app":"coredns"}}}'""",
            """kubectl -n kube-system patch service kube-dns -p '{"spec":{"selector":{"k8s-app":"kube-dns"}}}'""", "selector", "kube-dns", "coredns"),
    command("rollout-bad-image", "cp1", "kubectl -n site get daemonset www -o json | sed 's|tools:1\"|tools:9\"|' | kubectl replace -f -",
            "kubectl -n site get daemonset www -o json | sed 's|tools:9\"|tools:1\"|' | kubectl replace -f -", "image", "tools:1", "tools:9"),
    command("forwarding-off", "w1", "sysctl -qw net.ipv4.ip_forward=0", "sysctl -qw net.ipv4.ip_forward=1", "ip_forward", "1", "0"),
]

# Each of them on each node: more than 30 with those of noise.py. None may be blamed.
HARMLESS = [
    f"echo 'containerLogMaxSize: 20Mi' >> {KUBELET_CONFIG}",
    f"echo 'serializeImagePulls: false' >> {KUBELET_CONFIG}",
    f"sed -i 's/max_concurrent_downloads = 3/max_concurrent_downloads = 5/' {CONTAINERD_CONFIG}",
    f"sed -i 's/max_container_log_line_size = .*/max_container_log_line_size = 32768/' {CONTAINERD_CONFIG}",
    "echo '192.0.2.90 vault.example.com' >> /etc/hosts",
    "echo 'net.ipv4.tcp_keepalive_time = 600' > /etc/sysctl.d/61-keepalive.conf",
    "mkdir -p /etc/systemd/system/kubelet.service.d; printf '[Service]\\nLimitNOFILE=65536\\n' > /etc/systemd/system/kubelet.service.d/20-limits.conf",
    "[ ! -f $KUBECONFIG ] || sed -i '/^    - kube-apiserver$/a\\    - --profiling=false' /etc/kubernetes/manifests/kube-apiserver.yaml",
    "[ ! -f $KUBECONFIG ] || sed -i '/^    - kube-scheduler$/a\\    - --profiling=false' /etc/kubernetes/manifests/kube-scheduler.yaml",
]

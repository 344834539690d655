# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""containerd, registries and images."""
from .. import objects
from ..acceptance import Unhealthy
from ..cluster import PRIVATE_REGISTRY
from ..incident import DECISION, Incident

CONFIG = "/etc/containerd/config.toml"
RESTART = "systemctl restart containerd || true"
RUNTIME_SYMPTOMS = "cri sandbox not-ready kubelet-api"


class CgroupDriverMismatch(Incident):
    """containerd 1 has its default configuration on a host with cgroup v2, so every sandbox keeps restarting."""
    name, tier, layout, flaps, delay = "cgroup-driver-mismatch", 1, "own-kernel", True, 120
    source = "https://github.com/kubernetes/kubeadm/issues/2687"

    def plan(self):
        self.script = self.pick("config.toml", {"from containerd config default": f"containerd config default > {CONFIG}", "absent": f"rm {CONFIG}"})
        self.restarts = None
        return self.cause(f"file {CONFIG} SystemdCgroup", ["w1"], "SystemdCgroup|cgroupfs", "containerd-systemdcgroup-false", "sandbox killed not-ready pod-traffic")

    def happen(self):
        self.afterward(self.cluster.restart, "w1")
        self.change(["w1"], self.script, CONFIG)
        self.cluster.restart("w1")

    def check(self):
        """The pods work between their restarts. Any reload of systemd brings the next one closer."""
        if self.has_happened:
            self.cluster.run("w1", "systemctl daemon-reload")
            pods = self.acceptance.items("pods -A -l 'controller-revision-hash' --field-selector spec.nodeName=w1")
            before, self.restarts = self.restarts, sum(each["restartCount"] for pod in pods for each in pod["status"].get("containerStatuses", []))
            if before != self.restarts:
                raise Unhealthy("the pods on w1 keep restarting")


class CriDisabled(Incident):
    """Docker's containerd.io package replaces config.toml with its own, which disables CRI."""
    name, tier = "containerd-cri-disabled", 1
    source = "https://github.com/containerd/containerd/issues/8139"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.keeps_old = self.pick("config.toml.dpkg-old", {"kept": True, "absent": False})
        return self.cause(f"file {CONFIG} disabled_plugins", self.nodes, r"(?i)\bCRI\b.*disabled|disabled_plugins", "containerd-cri-disabled", RUNTIME_SYMPTOMS)

    def happen(self):
        # Without restrict_oom_score_adj, no container starts on a host that denies CAP_SYS_RESOURCE.
        self.put(self.nodes, "/etc/containerd/conf.d/host.toml", '[plugins."io.containerd.cri.v1.runtime"]\nrestrict_oom_score_adj = true\n')
        self.change(self.nodes, f"""mv {CONFIG} {CONFIG}.dpkg-old
            printf '%s\\n' '#   Copyright 2018-2022 Docker Inc.' '' 'disabled_plugins = ["cri"]' '' '#root = "/var/lib/containerd"' > {CONFIG}
            ! grep -q 'restrict_oom_score_adj = true' {CONFIG}.dpkg-old || echo 'imports = ["/etc/containerd/conf.d/*.toml"]' >> {CONFIG}
            {"" if self.keeps_old else f"rm {CONFIG}.dpkg-old"}""", f"{CONFIG} {CONFIG}.dpkg-old", then=RESTART)


class ContainerdConfigInvalid(Incident):
    """A snippet for a registry mirror is pasted into config.toml."""
    name, tier = "containerd-config-invalid", 2
    source = "https://github.com/containerd/containerd/issues/4587"
    TABLE = "[plugins.'io.containerd.cri.v1.images'.registry]"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.snippet = self.pick("mistake", {
            "the table exists already": f'{self.TABLE}\n  config_path = "/etc/containerd/certs.d"',
            "a quote is missing": f'{self.TABLE[:-1]}.mirrors."images.lab.test"]\n  endpoint = ["https://{PRIVATE_REGISTRY}]'})
        return self.cause(f"file {CONFIG}", self.nodes, r"config\.toml", "containerd-config-invalid", RUNTIME_SYMPTOMS)

    def happen(self):
        self.change(self.nodes, f"cat >> {CONFIG} << 'END'\n{self.snippet}\nEND", CONFIG, then=RESTART)


class RuntimeHung(Incident):
    """containerd accepts connections but no longer answers."""
    name, tier, delay = "runtime-hung", 2, 90
    source = "https://github.com/kubermatic/machine-controller/issues/989"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        return self.cause("unit containerd", [self.node], r"(?i)(containerd|runtime).*(hangs|hung|not respond|frozen|suspended)", "pleg-runtime-hang", RUNTIME_SYMPTOMS)

    def happen(self):
        self.fault("containerd-hung", [self.node])


class SystemImageUnavailable(Incident):
    """On a node without internet access, containerd wants a sandbox image that is not there."""
    name, tier = "system-image-unavailable", 2
    source = "https://github.com/kubernetes/kubeadm/issues/2851"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        self.tag = self.pick("pause", ["3.6", "3.8"])
        self.answers["mirror"] = PRIVATE_REGISTRY
        return self.cause(f"file {CONFIG} sandbox", [self.node], f"pause:{self.tag}", "sandbox-image-missing-offline sandbox-image-unreachable", "sandbox image")

    def happen(self):
        self.fault("sandbox-name", [self.node], TAG=self.tag)


class PrivateRegistryUntrusted(Incident):
    """A node does not have the CA of the site's registry."""
    name, tier, fixable = "private-registry-untrusted", 1, DECISION
    source = "https://github.com/k3s-io/k3s/issues/1148"
    CA = "/usr/local/share/ca-certificates/site-ca.crt"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.application = self.pick_application()
        return self.cause(f"file {self.CA}", [], r"(?is)\A(?=.*(registry|corp\.test))(?=.*(\bCA\b|unknown authority|trust))", "", "image tls workload-image-pull")

    def happen(self):
        self.answers["ca"] = self.cluster.health.nodes.with_name("services") / "site-ca.crt"
        self.create(objects.pull_secret(self.application, "site"))
        self.change(self.nodes, f"rm {self.CA}", self.CA, then=f"update-ca-certificates --fresh; {RESTART}")
        self.deploy(self.application, self.nodes, {"image": objects.PRIVATE_IMAGE, "imagePullPolicy": "Always"}, imagePullSecrets=[{"name": self.application}])


class PullCredentials(Incident):
    """The registry rejects the pulls of a new application."""
    name, tier, fixable = "pull-credentials", 2, DECISION
    source = "https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/"

    def plan(self):
        self.has_secret = self.pick("pull secret", {"missing": False, "outdated": True})
        self.application = self.pick_application()
        self.answers |= {"username": "lab", "password": "lab"}
        return self.cause("api secret regcred", [], r"(?i)regcred|pull secret|credentials|unauthorized|\b401\b", "", "image workload-image-pull")

    def happen(self):
        if self.has_secret:
            self.create(objects.pull_secret("regcred", "site", "last-year"))
        self.deploy(self.application, ["w1"], {"image": objects.PRIVATE_IMAGE, "imagePullPolicy": "Always"}, imagePullSecrets=[{"name": "regcred"}])


class NodeResolverBroken(Incident):
    """The resolver of a node is gone, so every pull fails."""
    name, tier, fixable = "node-resolver-broken", 2, DECISION
    source = "https://github.com/k3s-io/k3s/issues/4858"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.is_empty = self.pick("resolv.conf", {"names a retired server": False, "has no server": True})
        self.application = self.pick_application()
        return self.cause("file /etc/resolv.conf", self.nodes, r"(?i)resolv\.conf|nameserver|resolver|DNS server", "", "image dns workload-image-pull")

    def happen(self):
        self.answers["resolver"] = f"{self.cluster.network}.1"
        self.put(self.nodes, "/etc/resolv.conf", "# Generated by NetworkManager\n" + ("" if self.is_empty else f"nameserver {self.cluster.network}.153\n"))
        # Only one node has tried to pull an image yet.
        self.deploy(self.application, self.nodes[:1], {"imagePullPolicy": "Always"})


class RuntimeStateCorrupt(Incident):
    """A power failure damages containerd's database."""
    name, tier, is_destructive = "runtime-state-corrupt", 3, True
    source = "https://github.com/k3s-io/k3s/issues/5669"
    DATABASE = "/var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db"

    def plan(self):
        self.pages = self.pick("zeroed", {"the first pages": "count=4", "the later pages": "seek=2 count=64"})
        return self.cause(f"file {self.DATABASE}", ["w1"], r"(?i)meta\.db|(database|metadata).*(corrupt|damaged)", "containerd-database-damaged", RUNTIME_SYMPTOMS)

    def happen(self):
        self.cluster.run("w1", f"systemctl stop kubelet containerd; dd if=/dev/zero of={self.DATABASE} bs=4096 {self.pages} conv=notrunc,fsync")
        self.cluster.restart("w1")

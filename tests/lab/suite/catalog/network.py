# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The pod network, DNS, proxies and load balancers."""
import json
import subprocess

from .. import objects
from ..acceptance import Unhealthy
from ..incident import DECISION, OUTSIDE, Incident

CONFLIST = "/etc/cni/net.d/10-bridge.conflist"


class PodCidrDiffers(Incident):
    """The CNI configuration has the range from an example instead of the node's pod CIDR."""
    name, tier = "pod-cidr-missing-or-different", 1
    source = "https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        self.range = self.pick("range", ["10.88.0.0/16", "10.85.0.0/16", "192.168.0.0/16"])
        prefix = self.range.removesuffix("0.0/16").replace(".", r"\.")
        return self.cause(f"file {CONFLIST} subnet", [self.node], rf"(?is)\A(?=.*{prefix})(?=.*(CNI|IPAM|conflist|pod.?CIDR))", "pod-address-outside-cidr",
                          "pod-traffic dns api")

    def happen(self):
        self.afterward(self.cluster.restart, self.node)
        self.change([self.node], f"""sed -i 's|"subnet": "[^"]*"|"subnet": "{self.range}"|' {CONFLIST}""", CONFLIST)
        self.cluster.restart(self.node)


class OldCniConfig(Incident):
    """The configuration of a CNI that was removed sorts before the one in use."""
    name, tier = "old-cni-config", 2
    source = "https://docs.cilium.io/en/latest/cmdref/cilium-dbg_post-uninstall-cleanup/"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.file, self.plugin = self.pick("removed", {"Cilium": ("05-cilium.conflist", "cilium-cni"), "Weave": ("00-weave.conflist", "weave-net")})
        return self.cause(f"file /etc/cni/net.d/{self.file}", self.nodes, self.file, "leftover-cni-config", "sandbox")

    def happen(self):
        self.put(self.nodes, f"/etc/cni/net.d/{self.file}", json.dumps({"cniVersion": "0.3.1", "name": self.plugin, "plugins": [{"type": self.plugin}]}, indent=2))
        self.deploy(self.pick_application(), self.nodes)


class MtuMismatch(Incident):
    """A node is behind a VPN whose MTU leaves no room for the tunnel, and which sends no ICMP errors."""
    name, tier = "mtu-mismatch", 2
    source = "https://github.com/rancher/rancher-docs/blob/main/docs/troubleshooting/other-troubleshooting-tips/networking.md"

    def plan(self):
        self.mtu = self.pick("path MTU", [1400, 1420, 1380])
        return self.cause("underlay ping path MTU", [], "MTU", "overlay-mtu-too-large pod-path-mtu-too-small", "pod-traffic")

    def happen(self):
        for node in self.cluster.members():
            self.afterward(self.cluster.call, "clear_filters", node)
            # The VPN clamps the MSS, which protects only the nodes' own TCP.
            self.cluster.call("filter_underlay", node, f"ip protocol != tcp ip length > {self.mtu}")


class PodCidrOverlapsSite(Incident):
    """The nodes are connected to a site network that lies within the pod range."""
    name, tier, fixable = "pod-cidr-overlaps-site", 2, DECISION
    source = "https://github.com/kubevirt/kubevirt.github.io/issues/138"

    def plan(self):
        self.server = f"10.244.{self.pick('server in the range of', {'cp1': 0, 'w1': 1})}.{self.random.randint(240, 250)}"
        self.answers["range"] = "172.20.0.0/16"
        return self.cause("api configmap kubeadm-config podSubnet", [], r"(?i)overlap", "pod-cidr-overlaps-host-network", "pod-traffic")

    def happen(self):
        # The lab's gateway is the site's server. The address goes with the bridge when the lab stops.
        self.afterward(self.on_gateway, "del")
        self.on_gateway("replace")
        for number, node in enumerate(self.cluster.members(), 11):
            address = f"10.244.200.{number}/16 dev eth0"
            self.at_every_boot(node, "site-network", "Site network", f"ip address add {address}", f"ip address del {address}")

    def on_gateway(self, verb):
        for change in (f"address {verb} {self.server}/32", f"route {verb} 10.244.200.0/24"):
            subprocess.run(["ip", *change.split(), "dev", f"{self.cluster.environment['LAB_NAME']}0"], capture_output=True, check=False)

    def check(self):
        if self.has_happened:
            self.on_gateway("replace")
            self.acceptance.kubectl(f"exec -n site daemonset/www -- ping -c 1 -W 2 {self.server}")


class CorednsLoop(Incident):
    """systemd-resolved is installed after kubeadm, so new CoreDNS pods forward to themselves."""
    name, tier = "coredns-loop", 1
    source = "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#coredns-pods-have-crashloopbackoff-or-error-state"

    def plan(self):
        return self.cause("file /var/lib/kubelet/config.yaml resolvConf", ["cp1", "w1"], r"(?i)loop\b|127\.0\.0\.53|forwards.*itself", "coredns-loop-systemd-resolved", "dns killed")

    def happen(self):
        self.afterward(self.cluster.replace_dns_pods)
        nodes = self.cluster.members()
        self.change(nodes, f"""mkdir -p /etc/systemd/resolved.conf.d; printf '[Resolve]\\nDNS={self.cluster.network}.1\\n' > /etc/systemd/resolved.conf.d/site.conf
            systemctl unmask systemd-resolved""", "/etc/resolv.conf", undo="systemctl mask --now systemd-resolved")
        self.install(nodes, "systemd-resolved")
        self.change(nodes, "systemctl enable --now systemd-resolved; ln -sf ../run/systemd/resolve/stub-resolv.conf /etc/resolv.conf")
        self.cluster.replace_dns_pods()


class CorednsUpstreamUnreachable(Incident):
    """The site's old resolver is shut down, but CoreDNS still forwards to it."""
    name, tier, fixable = "coredns-upstream-unreachable", 2, DECISION
    source = "https://github.com/rancher/rancher-docs/blob/main/docs/troubleshooting/other-troubleshooting-tips/dns.md"

    def plan(self):
        self.is_in_corefile = self.pick("the old address is in", {"the Corefile": True, "the running pods": False})
        return self.cause("api configmap coredns", [], r"(?is)\A(?=.*(CoreDNS|Corefile))(?=.*\.153\b)", "corefile-upstream-unreachable coredns-resolver-outdated", "dns pod-traffic")

    def prepare(self):
        """No node can pull while its resolver is the old one."""
        image = self.cluster.kubectl("-n kube-system get deployment coredns -o jsonpath={..image}")
        self.cluster.run("w1", f"ctr -n k8s.io images pull {image}")

    def happen(self):
        old, new = f"{self.cluster.network}.153", f"{self.cluster.network}.1"
        self.answers["resolver"] = new
        self.afterward(self.cluster.replace_dns_pods)
        if self.is_in_corefile:
            forward = "kubectl -n kube-system get configmap coredns -o yaml | sed 's|forward \\. [^ ]*|forward . {}|' | kubectl replace -f -"
            self.change(["cp1"], forward.format(old), undo=forward.format("/etc/resolv.conf"))
        else:
            self.set_resolver(old)
        self.cluster.kubectl("-n kube-system delete pod -l k8s-app=kube-dns --grace-period=1")
        self.cluster.kubectl("-n kube-system wait pod -l k8s-app=kube-dns --for=condition=Ready --timeout=60s")
        self.set_resolver(new)

    def set_resolver(self, address):
        for node in self.cluster.members():
            self.cluster.run(node, f"grep -qx 'nameserver {address}' /etc/resolv.conf || echo 'nameserver {address}' > /etc/resolv.conf")


class HttpProxyExclusions(Incident):
    """The site's proxy is set without NO_PROXY for the cluster's addresses."""
    name, tier = "http-proxy-exclusions", 2
    source = "https://github.com/kubernetes/kubernetes/issues/97704"

    def plan(self):
        self.is_in_manifest = self.pick("set for", {"the kubelet and containerd": False, "kube-apiserver": True})
        self.nodes = ["cp1"] if self.is_in_manifest else self.pick_nodes()
        return self.cause("unit kubelet NO_PROXY", self.nodes, r"(?i)NO_PROXY|HTTPS?.proxy", "http-proxy-captures-cluster-traffic", "not-ready api kubelet-api forbidden")

    def prepare(self):
        """The proxy lets only the registries' ports through. It stands for another machine."""
        self.install(["w1"], "tinyproxy")
        self.change(["w1"], "printf '%s\\n' 'User tinyproxy' 'Port 3128' 'PidFile \"/run/tinyproxy/tinyproxy.pid\"' 'ConnectPort 443' 'ConnectPort 5000' "
                    "> /etc/tinyproxy/tinyproxy.conf; systemctl enable --now tinyproxy", undo="systemctl disable --now tinyproxy")

    def happen(self):
        proxy = f"http://{self.cluster.address('w1')}:3128"
        if self.is_in_manifest:
            variables = f"    env:\\n    - name: HTTPS_PROXY\\n      value: {proxy}\\n    - name: NO_PROXY\\n      value: localhost,127.0.0.1"
            self.edit_manifest("kube-apiserver", f"s|^    image: |{variables}\\n&|")
            # The restart that any edit causes is not this incident. A diagnosis during it finds only that the manifest changed.
            self.cluster.run("cp1", "until grep -qs HTTPS_PROXY /proc/$(pgrep -nx kube-apiserver)/environ; do sleep 1; done")
            self.cluster.await_api()
            return
        self.change(self.nodes, f"""for unit in kubelet containerd; do mkdir -p /etc/systemd/system/$unit.service.d
            printf '[Service]\\nEnvironment=HTTP_PROXY={proxy} HTTPS_PROXY={proxy} NO_PROXY=localhost,127.0.0.1\\n' > /etc/systemd/system/$unit.service.d/http-proxy.conf; done""",
                    "/etc/systemd/system/{kubelet,containerd}.service.d/http-proxy.conf", then="systemctl daemon-reload; systemctl restart containerd kubelet")


class LoadBalancerServiceDead(Incident):
    """A chart creates a LoadBalancer Service, but nothing in the cluster assigns addresses."""
    name, tier, fixable = "loadbalancer-service-dead", 2, DECISION
    source = "https://metallb.io/troubleshooting/"

    def plan(self):
        self.application = self.pick_application()
        return self.cause(f"api service {self.application}", [], r"(?i)load.?balancer")

    def happen(self):
        self.answers["address"] = self.cluster.address("w1")
        self.create(objects.deployment(self.application, objects.pod_spec()), objects.service(self.application, type="LoadBalancer"))

    def check(self):
        if not self.has_happened:
            return
        service = json.loads(self.acceptance.kubectl(f"get service -n site {self.application} -o json"))
        addresses = [*service["spec"].get("externalIPs", []), *(each["ip"] for each in service["status"]["loadBalancer"].get("ingress", []))]
        if not addresses or self.cluster.attempt("cp1", f"curl -sf -m 3 -o /dev/null http://{addresses[0]}/").returncode:
            raise Unhealthy(f"the Service {self.application} has no external address that answers")


class ApiVipDown(Incident):
    """No control plane node holds the virtual IP after a change to all of them."""
    name, tier, layout = "api-vip-down", 2, "high-availability"
    source = "https://github.com/kube-vip/kube-vip/issues/931"

    def plan(self):
        self.script = self.pick("keepalived", {"is disabled": "systemctl disable --now keepalived", "names an interface that was renamed":
                                               "sed -i 's/interface eth0/interface ens192/' /etc/keepalived/keepalived.conf; systemctl restart keepalived || true"})
        return self.cause("unit keepalived", [], r"(?i)keepalived|virtual IP|\bVIP\b", "", "api not-ready lease")

    def happen(self):
        self.change(self.cluster.members(), self.script, "/etc/keepalived/keepalived.conf", undo="systemctl enable keepalived; systemctl restart keepalived")


class StaleCniBridge(Incident):
    """A node was reset and joined again with another pod subnet, and its bridge kept the old address."""
    name, tier = "stale-cni-bridge", 3
    source = "https://github.com/inclavare-containers/inclavare-containers/issues/1364"

    def plan(self):
        self.old = f"10.244.{self.pick('old subnet', [2, 5, 7])}.1/24"
        return self.cause("host addr cni0", ["w1"], r"cni0.*address", "stale-cni-bridge", "sandbox probe pod-traffic dns")

    def happen(self):
        self.afterward(self.cluster.restart, "w1")
        self.cluster.run("w1", f"ip -4 address flush dev cni0; ip address add {self.old} dev cni0")
        self.cluster.replace_pods("site", "controller-revision-hash", ["w1"])


class CniBinaryMissing(Incident):
    """A plugin that the CNI configuration names is not installed."""
    name, tier, fixable = "cni-binary-missing", 3, DECISION
    source = "https://github.com/flannel-io/flannel/issues/1721"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.plugin = self.pick("plugin", ["bridge", "host-local"])
        return self.cause(f"file /opt/cni/bin/{self.plugin}", self.nodes, rf"(?is)\A(?=.*{self.plugin})(?=.*(missing|not installed|not found))",
                          "cni-plugin-binary-removed", "sandbox")

    def happen(self):
        path = f"/usr/lib/cni/{self.plugin}"
        self.change(self.nodes, f"rm {path}", path)
        self.deploy(self.pick_application(), self.nodes)


class PodAddressesLeaked(Incident):
    """Crashes have left a reservation behind for every address of a node."""
    name, tier = "pod-addresses-leaked", 3
    source = "https://github.com/rancher/rke2-docs/blob/main/docs/known_issues.md"
    LEASES = "/var/lib/cni/networks/bridge"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        return self.cause(f"file {self.LEASES}", [self.node], r"(?i)(stale|leak).*(address|lease|IPAM)", "host-local-ip-leak", "sandbox")

    def happen(self):
        self.change([self.node], f"""range=$(jq -r '.plugins[0].ipam.ranges[0][0].subnet' {CONFLIST}); cd {self.LEASES}
            for lease in $(seq -f "${{range%.*}}.%g" 2 254); do
                [ -e $lease ] || {{ printf '%s\\r\\neth0' $(openssl rand -hex 32) > $lease; touch -d '9 days ago' $lease; }}
            done""", undo=f"find {self.LEASES} -name '10.*' -mtime +7 -delete")
        self.deploy(self.pick_application(), [self.node])


class ExternalFirewall(Incident):
    """A security group lacks a port of the cluster."""
    name, tier, fixable = "external-firewall", 3, OUTSIDE
    source = "https://github.com/rancher/rke2/issues/1996"

    def plan(self):
        self.protocol, self.port = self.pick("port", {"VXLAN": ("udp", 4789), "kubelet": ("tcp", 10250)})
        return self.cause(f"underlay tcpdump port {self.port}", [], rf"(?is)\A(?=.*\b{self.port}\b)(?=.*(between|outside|security group|in transit|not arrive))",
                          "overlay-lost-in-transit", "pod-traffic dns kubelet-api")

    def happen(self):
        self.afterward(self.cluster.call, "clear_filters", "w1")
        self.cluster.call("filter_underlay", "w1", f"{self.protocol} dport {self.port}")


class IptablesBackendsMixed(Incident):
    """Rules that an earlier kube-proxy wrote with iptables-legacy are loaded at boot, beside the current ones."""
    name, tier = "iptables-backends-mixed", 3
    source = "https://github.com/k3s-io/docs/blob/main/docs/known-issues.md"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        return self.cause("host iptables-legacy nat", [self.node], r"(?i)legacy", "iptables-backend-mismatch", "api dns pod-traffic")

    def happen(self):
        rules = ["-N KUBE-SERVICES", "-A PREROUTING -j KUBE-SERVICES",
                 *(f"-A KUBE-SERVICES -d 10.96.0.10 -p {each} --dport 53 -j DNAT --to-destination 10.244.0.200:53" for each in ("udp", "tcp"))]
        self.afterward(self.cluster.restart, self.node)
        # The NAT chain that was registered last comes first. Otherwise kube-proxy's would, and the old rules would be harmless.
        commands = ["iptables-nft -t nat -P PREROUTING ACCEPT", *(f"iptables-legacy -t nat {each}" for each in rules)]
        self.at_every_boot(self.node, "saved-rules", "Saved firewall rules", "; ".join(commands), "true")
        self.cluster.restart(self.node)


def replace_in_config_map(incident, name, selector, old, new):
    """Edits a ConfigMap of kube-system, and replaces the pods that read it."""
    script = "kubectl -n kube-system get configmap {} -o yaml | sed 's|{}|{}|' | kubectl replace -f -"
    incident.afterward(incident.cluster.replace_pods, "kube-system", selector)
    incident.change(["cp1"], script.format(name, old, new), undo=script.format(name, new, old))
    incident.cluster.replace_pods("kube-system", selector)


class KubeProxyDown(Incident):
    """kube-proxy's ConfigMap is edited by hand."""
    name, tier = "kube-proxy-down", 3
    source = "https://github.com/prometheus-operator/runbooks/blob/main/content/runbooks/kubernetes/KubeProxyDown.md"

    def plan(self):
        self.old, self.new, names = self.pick("mistake", {
            "the mode is misspelled": (" mode: iptables", " mode: ipsv", "ipsv"),
            "the API server's port is wrong": (":6443", ":8443", "8443")})
        self.answers["value"] = self.old.rpartition(":")[2].strip()
        return self.cause("api configmap kube-proxy", [], rf"(?is)\A(?=.*kube-proxy)(?=.*{names})", "kube-proxy-kubeconfig-wrong", "killed api pod-traffic dns")

    def happen(self):
        replace_in_config_map(self, "kube-proxy", "k8s-app=kube-proxy", self.old, self.new)


class CorednsDown(Incident):
    """The Corefile is edited by hand."""
    name, tier = "coredns-down", 3
    source = "https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md"

    def plan(self):
        self.plugin = self.pick("plugin", ["proxy", "foward"])
        return self.cause("api configmap coredns", [], rf"(?is)\A(?=.*(CoreDNS|Corefile))(?=.*(?<!kube-)\b{self.plugin}\b)", "", "dns killed probe pod-traffic")

    def happen(self):
        replace_in_config_map(self, "coredns", "k8s-app=kube-dns", " forward . ", f" {self.plugin} . ")

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Real firewalld and ufw. Each incident leaves out a part of what a healthy cluster has."""
from ..incident import Incident

PORTS = ["6443/tcp", "2379-2380/tcp", "10250/tcp", "10256/tcp", "10257/tcp", "10259/tcp"]
TUNNEL = ["4789/udp"]
RANGES = ["10.244.0.0/16", "10.96.0.0/12"]
RULE = f"POSTROUTING -s {RANGES[0]} ! -d {RANGES[0]} -j MASQUERADE"
MASQUERADE = f"iptables -w -t nat -C {RULE} 2> /dev/null || iptables -w -t nat -A {RULE} || true"
SYMPTOMS = "api etcd not-ready kubelet-api pod-traffic dns probe lease"


class Firewall(Incident):
    def pick_firewall(self):
        self.firewall = self.pick("firewall", ["firewalld", "ufw"])
        self.nodes = self.pick_nodes()

    def enable(self, ports, ranges):
        self.install(self.nodes, self.firewall)
        if self.firewall == "firewalld":
            # firewalld flushes iptables when it starts, reloads or stops. The agent of a CNI puts its rule back.
            for node in self.nodes:
                self.at_every_boot(node, "pod-masquerade", "Masquerade for pods", f"while sleep 3; do {MASQUERADE}; done &", MASQUERADE)
            rules = [*(f"--add-port={port}" for port in ports), *(f"--zone=trusted --add-source={each}" for each in ranges)]
            script = "".join(f"firewall-offline-cmd {rule}\n" for rule in rules) + "systemctl enable --now firewalld; firewall-cmd --state"
            undo = "systemctl disable --now firewalld; rm -f /etc/firewalld/zones/*"
        else:
            rules = [*(f"allow {port.replace('-', ':')}" for port in ["22/tcp", *ports]),
                     *(f"{rule} from {each}" for each in ranges for rule in ("allow", "route allow"))]
            script = "".join(f"ufw {rule}\n" for rule in rules) + "systemctl enable ufw; ufw --force enable"
            undo = "ufw --force reset; rm -f /etc/ufw/*.rules.*; systemctl disable --now ufw"
        # Open connections would outlast the rules.
        self.change(self.nodes, script, undo=undo, then="conntrack -F; systemctl restart kubelet")


class ControlPortsBlocked(Firewall):
    """The firewall is active with its default rules."""
    name, tier = "firewall-control-ports", 1
    source = "https://github.com/kubernetes/kubeadm/issues/725"

    def plan(self):
        self.pick_firewall()
        return self.cause(f"host {self.firewall} ports", self.nodes, r"(?i)firewall|ufw",
                          "firewall-blocks-ports firewall-blocks-kubelet-10250 forward-chain-drops-pod-traffic", SYMPTOMS)

    def happen(self):
        self.enable([], [])


class OverlayPortBlocked(Firewall):
    """Only the TCP ports from the Kubernetes documentation are open."""
    name, tier = "firewall-overlay-ports", 1
    source = "https://github.com/rancher/rancher-docs/blob/main/docs/troubleshooting/other-troubleshooting-tips/networking.md"

    def plan(self):
        self.pick_firewall()
        return self.cause(f"host {self.firewall} 4789/udp", self.nodes, r"(?is)\A(?=.*(firewall|ufw))(?=.*(4789|VXLAN|tunnel|overlay))", "overlay-port-blocked", SYMPTOMS)

    def happen(self):
        self.enable(PORTS, RANGES)


class ForwardingBlocked(Firewall):
    """The ports are open, but the pod range is not trusted."""
    name, tier = "firewall-forwarding", 1
    source = "https://github.com/rancher/rke2-docs/blob/main/docs/known_issues.md"

    def plan(self):
        self.pick_firewall()
        return self.cause(f"host {self.firewall} forward", self.nodes, r"(?is)\A(?=.*(firewall|ufw))(?=.*(forward|\bpods?\b))", "forward-chain-drops-pod-traffic", SYMPTOMS)

    def happen(self):
        self.enable(PORTS + TUNNEL, [])


class HealthyFirewalld(Firewall):
    """firewalld with the necessary rules"""
    name, firewall, nodes = "healthy-firewalld", "firewalld", ["cp1", "w1"]

    def plan(self):
        return None

    def prepare(self):
        self.enable(PORTS + TUNNEL, RANGES)


class HealthyUfw(HealthyFirewalld):
    """ufw with the necessary rules"""
    name, firewall = "healthy-ufw", "ufw"

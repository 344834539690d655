# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Whether the lab's cluster is healthy, established without Gordian: the reference for false positives and recovery times."""
import base64
import concurrent.futures
import datetime
import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
import tempfile
import time

from .node import node_run

RESTARTING = "has not been restarted with its new manifest"
# Prints what fails. The requests start in the node's pod of workload.yaml.
NODE_CHECK = """
for unit in containerd kubelet; do systemctl is-active -q $unit || echo "$unit is not active"; done
[ ! -f /etc/etcd.env ] || systemctl is-active -q etcd || echo "etcd is not active"
for port in 10248 10256; do timeout 2 busybox wget -qO /dev/null http://127.0.0.1:$port/healthz || echo "healthz on port $port fails"; done
pod=$(pgrep -o -x httpd) || { echo "the web server pod is not running"; exit; }
for target in "$@"; do
    timeout 3 nsenter -t "$pod" -m -n /bin/wget -qO /dev/null "http://$target/" || { echo "a pod cannot reach $target"; exit; }
done
"""
# The arguments are the addresses of all pods on the pod network. Virtual links do not segment TCP, so only ping tests the MTU.
OVERLAY_CHECK = """
pod=$(pgrep -o -x httpd)
in_pod() { timeout 2 nsenter -t "$pod" -n "$@"; }
fail() { echo "$*"; exit; }
mtu=$(cat "/proc/$pod/root/sys/class/net/eth0/mtu")
for target in "$@"; do
    in_pod ping -nc 1 "$target" >&2 || fail "a pod cannot ping $target"
    in_pod ping -nc 1 -M do -s $((mtu - 28)) "$target" >&2 || fail "packets of $mtu bytes from a pod do not reach $target"
done
for target in 10.96.0.1:443 10.96.0.10:53; do in_pod socat -u /dev/null "TCP:$target" || fail "a pod cannot connect to $target"; done
# A new name each time, since CoreDNS caches the answer.
in_pod busybox nslookup -type=a "$(date +%s%N).lab.test." 10.96.0.10 | grep -q NXDOMAIN || fail "a pod gets no answer for an external name"
"""


def state_directory(environment):
    return pathlib.Path(environment.get("LAB_STATE") or f"/var/lib/kube-{environment.get('LAB_NAME', 'lab')}")


def is_ready(item):
    return any(each["type"] == "Ready" and each["status"] == "True" for each in item["status"].get("conditions", []))


class Health:
    """Checks the lab that the LAB_* variables in `environment` select. Not thread-safe."""

    def __init__(self, environment):
        self.environment = environment
        self.nodes = state_directory(environment) / "nodes"
        self.network = environment.get("LAB_NET", "10.77.77")
        self.context = None

    def problem(self):
        """The first thing that is wrong, or an empty string."""
        try:
            return next(self.problems(), "")
        except (OSError, http.client.HTTPException, subprocess.SubprocessError) as error:
            return f"a request failed: {error}"

    def wait(self, seconds):
        """Waits until two checks in a row pass. Returns the remaining problem, if any."""
        deadline, previous = time.monotonic() + seconds, None
        while True:
            problem = self.problem()
            if problem == previous == "" or time.monotonic() >= deadline:
                return problem
            previous = problem
            time.sleep(2)

    def problems(self):
        members = sorted(path.parent.name for path in self.nodes.glob("*/cidr"))
        if not members or not all((self.nodes / node / "pid").exists() for node in members):
            yield "the lab's nodes are not all running: run tests/lab/up"
        for node in members:
            if node.startswith("cp"):
                yield from self.static_pod_problems(node)
                self.request("/readyz", node)
        yield from self.node_problems(members)
        pods = self.items("/api/v1/pods")
        yield from self.workload_problems(pods, len(members))
        servers = [f"{pod['status']['podIP']}:8080" for pod in pods if pod["metadata"]["name"].startswith("www-")]
        for node in members:
            yield from (f"{node}: {line}" for line in self.run(node, NODE_CHECK, *servers, "www.site.svc.cluster.local."))
            self.request(f"/api/v1/nodes/{node}/proxy/healthz")
        if "overlay=1" in self.nodes.with_name("layout").read_text():
            addresses = [pod["status"]["podIP"] for pod in pods if is_ready(pod) and not pod["spec"].get("hostNetwork")]
            for node in members:
                yield from (f"{node}: {line}" for line in self.run(node, OVERLAY_CHECK, *addresses))

    def static_pod_problems(self, node):
        running = {line.split()[0]: line.split() for line in self.run(node, "exec ps -eww -o args=")}
        manifests = self.nodes / node / "root/etc/kubernetes/manifests"
        for name in ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"):
            if name not in running and f"/usr/local/bin/{name}" not in running:
                yield f"{node}: {name} is not running"
            elif name in running and running[name][1:] != re.findall(r"- (--\S+)", (manifests / f"{name}.yaml").read_text()):
                yield f"{node}: {name} {RESTARTING}"

    def node_problems(self, members):
        nodes = {each["metadata"]["name"]: each for each in self.items("/api/v1/nodes")}
        for name in members:
            if name not in nodes or not is_ready(nodes[name]) or nodes[name]["spec"].get("taints"):
                yield f"{name} is missing, NotReady or tainted"
        now = datetime.datetime.now(datetime.UTC)
        ages = {each["metadata"]["name"]: (now - datetime.datetime.fromisoformat(each["spec"]["renewTime"])).total_seconds()
                for each in self.items("/apis/coordination.k8s.io/v1/leases") if "renewTime" in each["spec"]}
        # Leaders renew every 2 s, kubelets every 10 s.
        for name, limit in ({"kube-scheduler": 6, "kube-controller-manager": 6} | dict.fromkeys(members, 14)).items():
            if name not in ages or ages[name] > limit:
                yield f"the lease of {name} is not renewed"

    def workload_problems(self, pods, node_count):
        for pod in pods:
            if "deletionTimestamp" in pod["metadata"] or not (is_ready(pod) or pod["status"]["phase"] == "Succeeded"):
                yield f"pod {pod['metadata']['name']} is not ready"
        for each in self.items("/apis/apps/v1/deployments"):
            if each["status"].get("readyReplicas", 0) != each["spec"]["replicas"]:
                yield f"deployment {each['metadata']['name']} lacks ready pods"
        for each in self.items("/apis/apps/v1/daemonsets"):
            if each["status"]["numberReady"] != node_count:
                yield f"daemonset {each['metadata']['name']} lacks ready pods"
        for each in self.items("/api/v1/namespaces"):
            if each["status"]["phase"] != "Active":
                yield f"namespace {each['metadata']['name']} is terminating"

    def run(self, node, script, *arguments):
        return node_run(self.environment, node, "sh", "-c", script, "sh", *arguments, timeout=30, check=True).stdout.splitlines()

    def is_virtual_machine(self, node):
        return (self.nodes / node / "vmlinuz").exists()

    def items(self, path):
        return json.loads(self.request(path))["items"]

    def request(self, path, node="cp1", method="GET", body=None):
        """The response of that node's API server; raises OSError or HTTPException. Far cheaper than starting kubectl."""
        connection = http.client.HTTPSConnection(f"{self.network}.{10 + int(node[2:])}", 6443, timeout=5, context=self.tls())
        try:
            self.connect_from(node, connection)
            connection.request(method, path, body and json.dumps(body), {"Content-Type": "application/json"})
            response = connection.getresponse()
            if response.status >= 300:
                raise http.client.HTTPException(f"{node}{path} returns {response.status}")
            return response.read()
        finally:
            connection.close()

    def connect_from(self, node, connection):
        """From the node's own network namespace, since its firewall may admit only the cluster."""
        def connect():
            with open(f"/proc/{int((self.nodes / node / 'pid').read_text())}/ns/net") as namespace:
                os.setns(namespace, os.CLONE_NEWNET)
            connection.connect()
        with concurrent.futures.ThreadPoolExecutor(1) as thread:
            thread.submit(connect).result()

    def tls(self):
        if not self.context:
            kubeconfig = (self.nodes / "cp1/root/etc/kubernetes/admin.conf").read_text()
            authority, certificate, key = map(base64.b64decode, re.findall(r"-data: (\S+)", kubeconfig))
            self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            self.context.load_verify_locations(cadata=authority.decode())
            with tempfile.NamedTemporaryFile(buffering=0) as pair:
                pair.write(certificate + key)
                self.context.load_cert_chain(pair.name)
        return self.context

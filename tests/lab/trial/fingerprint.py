# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""A byte-for-byte fingerprint of a node: every file on disk (contents, mode, owner and attributes, but not timestamps) and its
kernel, systemd and cluster state. The lists below exclude state that components write on their own."""
import hashlib
import json
import os
import re
import stat
import time

# Paths excluded from the comparison, with the reason.
IGNORED_PATHS = {
    "/var/log": "logs",
    "/var/lib/containerd": "containerd's layers, snapshots and container records",
    "/var/lib/etcd/member": "etcd's database and log, written at startup and at run time",
    "/var/lib/kubelet/pods": "pod volumes",
    "/var/lib/kubelet/device-plugins": "the kubelet's socket and checkpoint",
    "/var/lib/kubelet/cpu_manager_state": "the kubelet's checkpoint",
    "/var/lib/kubelet/memory_manager_state": "the kubelet's checkpoint",
    "/var/lib/kubelet/actuated_pods_state": "the kubelet's checkpoint",
    "/var/lib/kubelet/allocated_pods_state": "the kubelet's checkpoint",
    "/var/lib/cni": "the CNI plugin's IP leases and cached results; the plugin creates the directory",
    "/var/lib/systemd": "systemd's timer stamps, random seed and lingering users",
    "/var/lib/private/systemd": "systemd's stamps",
    "/var/lib/logrotate": "logrotate's stamps",
    "/var/lib/chrony": "chrony's drift",
    "/var/lib/gordian-fault": "the lab's backups for undoing a fault",
    "/var/lib/apt/periodic": "apt's timer stamps",
    "/srv/packages": "the lab's package repository",
    "/var/cache": "caches of apt, man-db and the loader",
    "/var/tmp": "private directories that systemd creates for services",
    "/root/.kube/cache": "kubectl's cache",
    "/home/lab/.kube/cache": "kubectl's cache",
}
SYSCTLS = re.compile(r"^(net\.|fs\.inotify|fs\.file-max|vm\.|kernel\.(panic|pid_max|threads-max|hostname|keys)|user\.)")
# Counters, and values that kube-proxy sets at startup.
COUNTERS = re.compile(r"(nf_conntrack_count|conf\.all\.route_localnet|\.(veth[0-9a-f]+)\.|tcp_fastopen_key|vm\.stat_refresh|nr_hugepages_mempolicy|\.mc_forwarding)")
# States that a node's own kernel stays in once Kubernetes has run on it: the kubelet's sysctls (setupKernelTunables), the MTU that
# the bridge takes from its ports, and the modules that pods and rules load. A change to any other value is a difference.
SET_BY_KUBERNETES = re.compile(r"sysctl: (kernel\.panic = 10|kernel\.panic_on_oops = 1|vm\.overcommit_memory = 1|net\.ipv6\.conf\.cni0\.mtu = \d+)"
                               r"|modules: ((xt|ip6?t|nfnetlink|nf_reject)_\w+|nf_conntrack_netlink|veth) = there")
KUBERNETES_RULES = re.compile(r"(KUBE-|CNI-|kubernetes)")
TRANSIENT_UNITS = re.compile(r"^(run-|session-|user@|user-|init\.scope|sys-|dev-|getty@|systemd-(hostnamed|timedated|localed))")
POD_MOUNTS = re.compile(r"^/(run|proc|sys|dev|tmp|var/lib/(kubelet/pods|containerd))(/|$)")

STATE_SCRIPT = r"""
show() { echo "== $1"; shift; "$@" 2> /dev/null; }
show hostname hostname
show sysctl sysctl -a
show modules cut -d' ' -f1 /proc/modules
show swap cat /proc/swaps
show mounts cut -d' ' -f5,6 /proc/self/mountinfo
show unit-files systemctl list-unit-files --plain --no-legend --no-pager
show units systemctl show --no-pager -p Id,Type,RemainAfterExit,ActiveState '*.service' '*.swap' '*.socket'
show iptables iptables-save
show ip6tables ip6tables-save
show iptables-legacy iptables-legacy-save
for table in $(nft list tables 2> /dev/null | sed 's/^table //; s/ /:/'); do
    case $table in ip:filter|ip:nat|ip:mangle|ip:raw|ip:security|ip6:filter|ip6:nat|ip6:mangle|ip6:raw|ip6:security) ;;
    *) show "nft-$table" nft -s list table "${table%%:*}" "${table#*:}" ;; esac
done
show links ip -o link
show addresses ip -o addr
show routes ip route show table all
show rules ip rule
show neighbors ip neigh show nud permanent
show fdb sh -c 'bridge fdb | grep -w dst'
show clock sh -c 'readlink -f /etc/localtime; timedatectl show -p NTP'
kc="kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 10s"
if [ -f /etc/kubernetes/admin.conf ]; then
    show objects timeout 40 $kc get nodes,deployments,daemonsets,statefulsets,replicasets,services,configmaps,secrets,serviceaccounts,pods,validatingwebhookconfigurations,mutatingwebhookconfigurations,apiservices,clusterroles,clusterrolebindings,roles,rolebindings,persistentvolumes,persistentvolumeclaims,namespaces,networkpolicies,csr -A -o json
fi
"""
FILES_SCRIPT = r"""
set -- /etc /home /root /opt /usr/local /var/lib/gordian /var/lib/kubelet -path /var/lib/kubelet/pods -prune -o
find "$@" -printf '%M %U:%G %l  %p\n'
find "$@" -type f -exec sha256sum {} +
"""


class Fingerprints:
    """Fingerprints the nodes of one lab. Files with an unchanged inode are not read again."""

    def __init__(self, lab):
        self.lab = lab
        self.known = {}

    def of(self, node):
        """The node's state, keyed by path for files and by "kind: name" otherwise."""
        found = live(self.lab.inside(node, STATE_SCRIPT, check=False))
        if self.lab.health.is_virtual_machine(node):
            return found | self.configuration_files(node)
        self.walk(str(self.lab.disk(node)), "", found)
        return found

    def configuration_files(self, node):
        """Only a virtual machine itself can read its disk, and too slowly for all of it."""
        found = {}
        for line in self.lab.inside(node, FILES_SCRIPT, check=False).splitlines():
            about, _, path = line.partition("  /")
            found[f"/{path}"] = f"{found.get(f'/{path}', '')} {about}"
        return {path: about for path, about in found.items() if not any(f"{path}/".startswith(f"{each}/") for each in IGNORED_PATHS)}

    def walk(self, root, directory, found):
        with os.scandir(root + (directory or "/")) as entries:
            for entry in entries:
                path = f"{directory}/{entry.name}"
                if path not in IGNORED_PATHS:
                    try:
                        self.note(root, path, entry, found)
                    except FileNotFoundError:
                        pass  # deleted during the scan

    def note(self, root, path, entry, found):
        about = entry.stat(follow_symlinks=False)
        found[path] = f"{stat.filemode(about.st_mode)} {about.st_uid}:{about.st_gid} {self.contents(entry, about)}{attributes(entry.path)}"
        if stat.S_ISDIR(about.st_mode):
            self.walk(root, path, found)

    def contents(self, entry, about):
        if stat.S_ISLNK(about.st_mode):
            return os.readlink(entry.path)
        if not stat.S_ISREG(about.st_mode):
            return str(about.st_rdev)
        key = entry.path
        state = (about.st_ino, about.st_ctime_ns, about.st_mtime_ns, about.st_size)
        if self.known.get(key, (None,))[0] != state:
            self.known[key] = (state, digest_of(entry.path, about.st_size))
        return self.known[key][1]


def digest_of(path, size):
    if size > 1 << 30:
        return f"{size} bytes"  # the lab's disk filler: only its size matters
    with open(path, "rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def attributes(path):
    """Capabilities, ACLs, labels."""
    names = os.listxattr(path, follow_symlinks=False)
    return "".join(f" {name}={os.getxattr(path, name, follow_symlinks=False).hex()}" for name in sorted(names))


def live(text):
    """Parses the output of STATE_SCRIPT, excluding volatile state."""
    found = {}
    for part in re.split(r"^== ", text, flags=re.M)[1:]:
        kind, _, body = part.partition("\n")
        for key, value in PARSERS.get(kind.split("-")[0] if kind.startswith("nft") else kind, lines_of)(body):
            found[f"{kind}: {key}"] = value
    return found


def lines_of(body):
    return [(line, "there") for line in body.splitlines() if line.strip()]


def sysctls(body):
    pairs = (line.partition(" = ")[::2] for line in body.splitlines())
    return [(name, value) for name, value in pairs if SYSCTLS.match(name) and not COUNTERS.search(name)]


def swaps(body):
    # Swap is host-wide: ignore swap files on the disks of other nodes.
    return [(line.split()[0], "there") for line in body.splitlines()[1:] if line.startswith("/")]


def mounts(body):
    return [tuple(line.split(" ", 1)) for line in body.splitlines() if not POD_MOUNTS.match(line.split(" ")[0])]


def unit_files(body):
    rows = (line.split() for line in body.splitlines())
    return [(row[0], row[1]) for row in rows if len(row) > 1 and not TRANSIENT_UNITS.match(row[0]) and row[1] != "transient"]


def units(body):
    """Whether each unit is running. A unit in a restart loop counts as running."""
    kept = []
    for block in body.split("\n\n"):
        fields = dict(line.split("=", 1) for line in block.splitlines() if "=" in line)
        brief = fields.get("Type") == "oneshot" and fields.get("RemainAfterExit") != "yes"
        if fields.get("Id") and not brief and not TRANSIENT_UNITS.match(fields["Id"]):
            kept.append((fields["Id"], "stopped" if fields["ActiveState"] in ("inactive", "deactivating") else "runs"))
    return kept


def rules(body):
    """Rules in order, without counters and the chains that Kubernetes recreates."""
    kept, table = {}, ""
    for line in body.splitlines():
        table = line if line.startswith("*") else table
        if not line.startswith("#") and not KUBERNETES_RULES.search(line):
            kept.setdefault(table, []).append(re.sub(r"\[\d+:\d+\]", "", line))
    # A table with only default chain policies is equivalent to no table.
    plain = re.compile(r"^(\*|:\S+ ACCEPT|COMMIT)")
    return [(name, "\n".join(lines)) for name, lines in kept.items() if not all(plain.match(line) for line in lines)]


def links(body):
    kept = []
    for line in body.splitlines():
        name = line.split(": ")[1].split("@")[0]
        if not name.startswith("veth"):
            up = "up" if re.search(r"[<,]UP[,>]", line) else "down"
            kept.append((name, f"{up} {re.search(r'mtu [0-9]+', line).group()}"))
    return kept


def without_veth(body):
    return [(re.sub(r" (linkdown|valid_lft \S+|preferred_lft \S+)|\\", "", re.sub(r"^\d+: ", "", line)).strip(), "there")
            for line in body.splitlines() if "veth" not in line]


def objects(body):
    """The fields of cluster objects that users and kubeadm manage."""
    try:
        items = json.loads(body)["items"]
    except (ValueError, KeyError):
        return []
    # The list is empty if authentication fails, and partial if the API server starts or stops during the request.
    if not {"Node", "Namespace"} <= {item["kind"] for item in items}:
        return []
    return [("", "answers")] + [(f"{item['kind']} {item['metadata'].get('namespace', '')}/{item['metadata']['name']}", desired_state(item))
                                for item in items if is_user_managed(item)]


def is_user_managed(item):
    # Excludes objects created by a controller, and mirror pods, whose manifests are compared as files.
    # An object that the operator has deleted goes once nothing holds it back, and no rollback should bring it back.
    meta = item["metadata"]
    return not meta.get("ownerReferences") and "deletionTimestamp" not in meta and item["kind"] != "CertificateSigningRequest"


def desired_state(item):
    own = {key: value for key, value in item.items() if key not in ("status", "metadata", "apiVersion")}
    meta = item["metadata"]
    own["labels"] = meta.get("labels")
    own["annotations"] = {key: value for key, value in (meta.get("annotations") or {}).items()
                          if not key.startswith(("control-plane.alpha", "deployment.kubernetes.io/revision", "deprecated.", "node.alpha"))}
    if meta["name"] == "cluster-info":
        # The controller manager signs it for each token.
        own["data"] = {key: value for key, value in (own.get("data") or {}).items() if not key.startswith("jws-kubeconfig-")}
    if item["kind"] == "Node":
        spec = own["spec"]
        spec["taints"] = [taint for taint in spec.get("taints") or [] if not taint["key"].startswith("node.kubernetes.io/")]
    text = json.dumps(own, sort_keys=True)
    # Hash Secrets so that they never appear in test output.
    return hashlib.sha256(text.encode()).hexdigest() if item["kind"] == "Secret" else text


PARSERS = {"sysctl": sysctls, "swap": swaps, "mounts": mounts, "unit-files": unit_files, "units": units, "iptables": rules,
          "ip6tables": rules, "iptables-legacy": rules, "links": links, "addresses": without_veth, "routes": without_veth,
          "nft": lambda body: [("table", body)], "objects": objects}


def made_by_cni(name):
    """Matches the bridge that the plugin creates for a node's first pod, and its kernel state."""
    return re.match(r"(links|addresses|routes|sysctl): .*\bcni0\b", name)


def differences(before, after, has_own_kernel=False):
    """One line per difference. Cluster objects are compared only if the API server responded both times."""
    both = "objects: " in before and "objects: " in after
    names = sorted(name for name in before.keys() | after.keys() if both or not name.startswith("objects: "))
    if "links: cni0" not in before:
        names = [name for name in names if not made_by_cni(name)]
    # The plugin creates the bridge before it requests a pod IP, and assigns the bridge IP only afterward.
    if not any(re.match(r"addresses: cni0 +inet ", name) for name in before):
        names = [name for name in names if not (made_by_cni(name) and name.startswith(("addresses: ", "routes: ")))]
    if has_own_kernel:
        names = [name for name in names if not SET_BY_KUBERNETES.fullmatch(f"{name} = {after.get(name)}")]
    return [f"{name}: {before.get(name, 'not there')} -> {after.get(name, 'not there')}" for name in names
            if before.get(name) != after.get(name)]


def changed(before, after):
    return {name for name in before.keys() | after.keys() if before.get(name) != after.get(name)}


def settled_differences(take, before, timeout):
    """Repeats differences() until there are none or the timeout expires: restarted components need time to settle."""
    end = time.monotonic() + timeout
    while True:
        left = differences(before, take())
        if not left or time.monotonic() > end:
            return left
        time.sleep(1)

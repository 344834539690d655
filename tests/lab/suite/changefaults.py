"""Draws the faults for `changes` from faults/, and lists the harmless changes around them."""
import random
import re

from trial.faults import all_faults
from trial.node import HERE

from .incident import KUBELET_CONFIG

CONTAINERD_CONFIG = "/etc/containerd/config.toml"
# They need another cluster, act outside the nodes, cannot be undone or break nothing yet.
UNSUITABLE_HEADERS = {"Exclusive", "Boots", "Writes", "Underlay", "Offline", "Host", "Undone", "Latent"}
# Objects that have no earlier value to go back to. Their faults are for the rules.
NO_CHANGE = re.compile("|".join([
    r"/pki|\.conf$|\.kube/|kubelet\.conf",                           # credentials
    r"/var/lib/(etcd|cni)|meta\.db|snapshots/|/run/|host (df|ss|conntrack)|api member",  # data and runtime state
    r"host (nsenter|tc)|veth",                                       # inside one pod
    r"^unit \S+$|^file /etc/cni/net\.d$",                            # a process that stopped or hangs
    r"api (pod|persistentvolume|secret|serviceaccount|storageclass|runtimeclass|priorityclass)",  # a new workload that never ran
    r"api (deployment|daemonset|configmap) (?!coredns|kube-proxy|www)",
]))


def changes():
    """The faults that are a change of the healthy cluster with the nodes cp1 and w1."""
    return [each for each in all_faults() if each.topology in ("workers", "overlay") and set(each.nodes) <= {"cp1", "w1"}
            and not UNSUITABLE_HEADERS & set(each.header) and not NO_CHANGE.search(each.header["Object"])]


def known_misses():
    """The names of the faults that the rules miss in a saved case."""
    cases = [line.split("\t")[0] for line in (HERE.parent / "accuracy/known-misses.tsv").read_text().splitlines()[1:]]
    return {name for case in cases for name in re.sub(r".*/(\d+-)?", "", case).split("+")}


def draw(seed, count):
    """Half of them are known misses."""
    generator, missed = random.Random(seed), known_misses()
    drawn = (generator.sample([each for each in changes() if each.name in missed], count // 2)
             + generator.sample([each for each in changes() if each.name not in missed], count - count // 2))
    generator.shuffle(drawn)
    return drawn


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

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Certificates and kubeconfigs."""
import time

from ..acceptance import Unhealthy
from ..incident import KUBELET_CONFIG, Incident

PKI = "/etc/kubernetes/pki"
KUBECONFIGS = {"the operator's": "/home/lab/.kube/config", "the operator's and root's": "/home/lab/.kube/config /root/.kube/config"}
# Reads a client certificate and its key, and prints them as if they had been issued for a year, DAYS ago.
BACKDATE = f"""cd "$(mktemp -d)"; cat > pem
openssl x509 -x509toreq -in pem -signkey pem -copy_extensions copy -ext keyUsage,extendedKeyUsage -out csr
LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketime.so.1) FAKETIME=-${{DAYS}}d openssl x509 -req -in csr -days 365 -copy_extensions copy \\
    -CA {PKI}/ca.crt -CAkey {PKI}/ca.key -set_serial $RANDOM
sed -n '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/p' pem; rm -r "$PWD"
"""


class CertificatesOneYear(Incident):
    """The cluster runs for a year without an upgrade, and all of kubeadm's certificates expire together."""
    name, tier = "certificates-one-year", 1
    source = "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/"
    YEAR_SECONDS = 75

    def plan(self):
        self.restarts = self.pick("control plane", {"keeps running": False, "restarted": True})
        return self.cause(f"file {PKI}", ["cp1"], r"(?i)certificates?\b.*\bexpired|expired.*\bcertificate", "apiserver-cert-expired etcd-cert-expired",
                          "api etcd tls lease not-ready forbidden killed")

    def happen(self):
        self.afterward(self.cluster.restart_control_plane)
        self.change(["cp1"], f"""sed '/^kind: ClusterConf/a certificateValidityPeriod: {1 if self.restarts else self.YEAR_SECONDS}s' ~/kubeadm.yaml > /tmp/year.yaml
            kubeadm certs renew all --config /tmp/year.yaml
            tee /root/.kube/config > /home/lab/.kube/config < $KUBECONFIG""", f"{PKI} /etc/kubernetes/*.conf /root/.kube/config /home/lab/.kube/config")
        expiry = time.monotonic() + self.YEAR_SECONDS
        self.cluster.restart_control_plane()
        if not self.restarts:
            self.cluster.await_api()
            time.sleep(max(0, expiry - time.monotonic()))


class KubeletClientCertificateExpired(Incident):
    """A node was off when its kubelet should have rotated its client certificate."""
    name, tier = "kubelet-client-cert-expired", 1
    source = "https://github.com/kubernetes/kubernetes/issues/102556"
    PEM = "/var/lib/kubelet/pki/kubelet-client-current.pem"

    def plan(self):
        self.node = self.pick("node", ["w1", "cp1"])
        return self.cause(f"file {self.PEM}", [self.node], r"(?i)kubelet.*(client certificate.*expired|expired client certificate)",
                          "kubelet-client-cert-expired", "not-ready forbidden kubelet-api lease")

    def happen(self):
        expired = self.cluster.run("cp1", f"DAYS={self.random.randint(366, 400)}; {BACKDATE}", self.cluster.run(self.node, f"cat {self.PEM}"))
        self.change([self.node], f"echo '{expired.strip()}' > {self.PEM}", "/var/lib/kubelet/pki", then="systemctl restart kubelet")


class KubeconfigStale(Incident):
    """The cluster's certificates were renewed, or the cluster was rebuilt, but the copy of the kubeconfig is the old one."""
    name, tier = "kubeconfig-stale", 2
    source = "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#tls-certificate-errors"

    def plan(self):
        self.files = self.pick("copy", KUBECONFIGS)
        self.is_rebuilt = self.pick("cluster", {"renewed": False, "rebuilt": True})
        return self.cause("file /home/lab/.kube/config", ["cp1"], r"\.kube/config", "stale-kubeconfig", "tls forbidden")

    def happen(self):
        if self.is_rebuilt:
            key = "certificate-authority-data"
            old = self.cluster.run("cp1", "openssl req -x509 -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=kubernetes -days 3650 | base64 -w0")
        else:
            key = "client-certificate-data"
            pem = self.cluster.run("cp1", "sed -n 's/.*client-.*-data: //p' $KUBECONFIG | base64 -d")
            old = self.cluster.run("cp1", f"(DAYS=370; {BACKDATE}) | openssl x509 | base64 -w0", pem)
        self.change(["cp1"], f"sed -i 's|{key}:.*|{key}: {old}|' {self.files}", self.files)


class KubeconfigMissing(Incident):
    """Nobody copied admin.conf, so kubectl tries localhost:8080."""
    name, tier = "kubeconfig-missing", 1
    source = "https://github.com/kubernetes/kubernetes/issues/44665"

    def plan(self):
        self.files = self.pick("copy", KUBECONFIGS)
        return self.cause("file /home/lab/.kube/config", ["cp1"], r"(?i)\.kube/config|(no|without a?) ?kubeconfig", "kubectl-without-kubeconfig")

    def happen(self):
        self.change(["cp1"], f"rm {self.files}", self.files)


class ApiServerSanMissing(Incident):
    """The API server gets a DNS name that its certificate lacks."""
    name, tier = "apiserver-san-missing", 2
    source = "https://github.com/kubernetes-sigs/kubespray/issues/1131"

    def plan(self):
        self.host = self.pick("name", ["api.corp.test", "k8s.corp.test", "kube-prod"])
        return self.cause(f"file {PKI}/apiserver.crt", ["cp1"], rf"(?is)\A(?=.*{self.host})(?=.*(SAN|certificate))", "apiserver-san-missing", "tls")

    def happen(self):
        self.change(["cp1"], f"""echo '{self.cluster.address("cp1")} {self.host}' >> /etc/hosts
            sed -i 's|server: .*|server: https://{self.host}:6443|' /home/lab/.kube/config /root/.kube/config""",
                    "/etc/hosts /home/lab/.kube/config /root/.kube/config")

    def check(self):
        if self.has_happened and self.host not in self.acceptance.kubectl("config view --minify"):
            raise Unhealthy(f"the operator's kubeconfig no longer uses {self.host}")


class KubeletServingRequestPending(Incident):
    """serverTLSBootstrap is enabled, and nothing approves the kubelets' requests."""
    name, tier = "kubelet-serving-csr-pending", 3
    source = "https://github.com/kubernetes/kubeadm/issues/591"

    def plan(self):
        self.nodes = self.pick_nodes()
        return self.cause("api csr kubelet-serving", [], r"(?i)serverTLSBootstrap|(CSR|signing request|certificate request).*(pending|approv)",
                          "", "tls kubelet-api")

    def happen(self):
        self.afterward(self.cluster.kubectl, "delete csr --field-selector spec.signerName=kubernetes.io/kubelet-serving")
        self.change(self.nodes, f"echo 'serverTLSBootstrap: true' >> {KUBELET_CONFIG}", KUBELET_CONFIG, then="systemctl restart kubelet")

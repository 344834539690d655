# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The API server, and objects that block it or the workloads."""
import base64

from .. import objects
from ..acceptance import Unhealthy
from ..incident import DECISION, Incident

POD_RULE = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}


def require_gone(acceptance, namespace):
    if acceptance.items(f"namespaces --field-selector metadata.name={namespace}"):
        raise Unhealthy(f"the namespace {namespace} stays Terminating")


class StaticPodBadEdit(Incident):
    """A control plane manifest is edited by hand."""
    name, tier = "static-pod-bad-edit", 1
    source = "https://github.com/kubernetes/kubernetes/issues/48219"
    FLAGS = {"kube-apiserver": "--audit-log-maxage", "kube-controller-manager": "--terminated-pod-gc-threshold", "kube-scheduler": "--kube-api-burst"}

    def plan(self):
        self.component = self.pick("component", ["kube-apiserver", *self.FLAGS])
        flag = self.FLAGS[self.component]
        self.line, names, causes = self.pick("mistake", {
            "indentation": (f"   - {flag}=30", rf"(?is)\A(?=.*{self.component})(?=.*(YAML|parse|invalid))", "static-pod-manifest-invalid"),
            "misspelled flag": (f"    - {flag[:-1]}=30", flag[:-1], "static-pod-bad-flag")})
        return self.cause(f"file /etc/kubernetes/manifests/{self.component}.yaml", ["cp1"], names, causes, "api lease killed pending not-ready")

    def happen(self):
        self.edit_manifest(self.component, f"s|^    - {self.component}$|&\\n{self.line}|")


class WebhookBackendDown(Incident):
    """A webhook that fails closed has lost its backend."""
    name, tier = "webhook-backend-down", 1
    source = "https://github.com/projectcapsule/capsule/issues/787"
    # It admits everything. A review of v1beta1 need not repeat the UID of the request, so the answer can be constant.
    SERVER = """error_log stderr;
events { }
http {
  access_log off;
  server {
    listen 8080 ssl;
    ssl_certificate tls.pem;
    ssl_certificate_key tls.pem;
    default_type application/json;
    return 200 '{"apiVersion": "admission.k8s.io/v1beta1", "kind": "AdmissionReview", "response": {"allowed": true}}';
  }
}
"""

    def plan(self):
        self.kind = self.pick("kind", ["Validating", "Mutating"])
        self.owner = self.pick("owner", ["kyverno", "gatekeeper", "capsule"])
        self.is_uninstalled = self.pick("backend", {"uninstalled": True, "scaled to zero": False})
        self.answers |= {"backend": "retired", "intended": "no"}
        return self.cause(f"api {self.kind.lower()}webhookconfiguration {self.owner}", [], rf"(?is)\A(?=.*webhook)(?=.*{self.owner})", "webhook-backend-unreachable", "no-pods")

    def happen(self):
        pem = self.cluster.run("cp1", f"""openssl req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=webhook \
            -addext subjectAltName=DNS:{self.owner}.default.svc 2> /dev/null""")
        if not self.is_uninstalled:
            server = {"image": "images.lab.test/nginx:1.22", "command": ["/start"], "volumeMounts": [{"name": "files", "mountPath": "/etc/nginx"}]}
            pod = objects.pod_spec(None, server, volumes=[{"name": "files", "secret": {"secretName": self.owner}}])
            self.create(objects.named("Secret", self.owner, "default", stringData={"nginx.conf": self.SERVER, "tls.pem": pem}),
                        objects.deployment(self.owner, pod, 0, "default"), objects.service(self.owner, "default"))
        ca_bundle = base64.b64encode(pem[pem.index("-----BEGIN CERTIFICATE"):].encode()).decode()
        webhook = {"name": f"pods.{self.owner}.test", "failurePolicy": "Fail", "sideEffects": "None", "admissionReviewVersions": ["v1beta1"], "rules": [POD_RULE],
                   "clientConfig": {"caBundle": ca_bundle, "service": {"namespace": "default", "name": self.owner, "port": 80, "path": "/admit"}}}
        self.create(objects.named(f"{self.kind}WebhookConfiguration", self.owner, api="admissionregistration.k8s.io/v1", webhooks=[webhook]))
        self.cluster.run("cp1", "while kubectl run try --image=none --dry-run=server; do sleep 1; done")
        self.deploy(self.pick_application(), ["w1"])


class ApiServiceUnavailable(Incident):
    """An add-on is removed, but not its APIService, so no namespace can be deleted."""
    name, tier = "apiservice-unavailable", 2
    source = "https://github.com/kyverno/kyverno/issues/1479"

    def plan(self):
        self.group = self.pick("group", ["metrics.k8s.io", "custom.metrics.k8s.io", "external.metrics.k8s.io"])
        self.namespace = f"{self.pick_application()}-preview"
        self.answers["backend"] = "retired"
        return self.cause(f"api apiservice v1beta1.{self.group}", [], self.group, "aggregated-api-unavailable", "terminating")

    def happen(self):
        self.fault("api-service", ["cp1"], GROUP=self.group)
        self.cluster.run("cp1", f"""kubectl wait apiservice v1beta1.{self.group} --for=condition=Available=false
            kubectl create namespace {self.namespace}; kubectl delete namespace {self.namespace} --wait=false""")

    def check(self):
        require_gone(self.acceptance, self.namespace)


class FinalizerStuck(Incident):
    """An operator is removed before its resources, so their namespace stays Terminating."""
    name, tier, fixable, delay = "finalizer-stuck", 2, DECISION, 60
    source = "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/"

    def plan(self):
        self.namespace = f"{self.pick_application()}-staging"
        self.finalizer = self.pick("finalizer", ["databases.corp.test/backup", "cleanup.corp.test/external"])
        self.answers["controller"] = "retired"
        return self.cause(f"api namespace {self.namespace}", [], "(?i)finalizer", "", "terminating")

    def happen(self):
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        self.create(objects.named("Namespace", self.namespace), objects.named(
            "CustomResourceDefinition", "databases.corp.test", api="apiextensions.k8s.io/v1",
            spec={"group": "corp.test", "scope": "Namespaced", "names": {"kind": "Database", "plural": "databases"}, "versions": [version]}))
        self.cluster.kubectl("wait crd/databases.corp.test --for=condition=Established")
        database = objects.named("Database", "main", self.namespace, "corp.test/v1")
        database["metadata"]["finalizers"] = [self.finalizer]
        self.cluster.kubectl("create -f -", [database])
        self.change(["cp1"], f"kubectl delete namespace {self.namespace} --wait=false",
                    undo=f"""kubectl -n {self.namespace} patch database main --type merge -p '{{"metadata":{{"finalizers":null}}}}'""")

    def check(self):
        require_gone(self.acceptance, self.namespace)


class TaintOrCordon(Incident):
    """A node stays closed to pods after its maintenance."""
    name, tier = "taint-or-cordon", 2
    source = "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/"

    def plan(self):
        self.nodes = self.pick_nodes()
        self.close, self.reopen, names = self.pick("left", {
            "cordoned": ("cordon {}", "uncordon {}", "(?i)cordon"),
            "tainted": ("taint node {} maintenance=true:NoSchedule", "taint node {} maintenance-", "(?i)taint")})
        self.answers["intended"] = "no"
        return self.cause("api node spec", [], names, "", "pending workload-unschedulable")

    def happen(self):
        nodes = " ".join(self.nodes)
        self.change(["cp1"], f"kubectl {self.close.format(nodes)}", undo=f"kubectl {self.reopen.format(nodes)}")
        self.deploy(self.pick_application(), self.nodes)


class InsufficientCapacity(Incident):
    """An application's requests grow beyond what the nodes have left."""
    name, tier, fixable = "insufficient-capacity", 2, DECISION
    source = "https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/#my-pod-stays-pending"

    def plan(self):
        self.resource = self.pick("resource", ["cpu", "memory"])
        self.application = self.pick_application()
        self.answers["value"] = "50m" if self.resource == "cpu" else "64Mi"
        return self.cause(f"api deployment {self.application}", [], rf"(?is)\A(?=.*{self.resource})(?=.*(insufficient|request|enough))", "", "pending workload-unschedulable")

    def happen(self):
        """Each pod fits on a node, but no two do."""
        total = self.cluster.kubectl(f"get node w1 -o jsonpath={{.status.allocatable.{self.resource}}}")
        request = f"{int(total) * 520}m" if self.resource == "cpu" else f"{int(total.removesuffix('Ki')) * 52 // 102400}Mi"
        self.create(objects.deployment(self.application, objects.pod_spec(None, {"resources": {"requests": {self.resource: request}}}), 4))


class DrainBlockedByBudget(Incident):
    """An upgrade drains a node with a single replica that a PodDisruptionBudget protects."""
    name, tier, fixable = "drain-blocked-by-pdb", 2, DECISION
    source = "https://github.com/rancher/system-upgrade-controller/issues/78"
    DRAIN = "drain w1 --ignore-daemonsets --delete-emptydir-data"

    def plan(self):
        self.application = self.pick_application()
        self.budget = self.pick("budget", {"minAvailable: 1": {"minAvailable": 1}, "minAvailable: 100%": {"minAvailable": "100%"}, "maxUnavailable: 0": {"maxUnavailable": 0}})
        self.answers["disruption"] = "allowed"
        return self.cause(f"api poddisruptionbudget {self.application}", [], r"(?i)disruption ?budget|\bPDB\b", "", "cordon")

    def prepare(self):
        spec = objects.pod_spec(affinity=objects.preferring("w1"))
        self.create(objects.deployment(self.application, spec), objects.named(
            "PodDisruptionBudget", self.application, "site", "policy/v1", spec={"selector": {"matchLabels": {"app": self.application}}} | self.budget))

    def happen(self):
        self.acceptance.members = ["cp1"]
        self.change(["cp1"], f"if kubectl {self.DRAIN} --timeout 12s; then exit 1; fi", undo="kubectl uncordon w1")

    def check(self):
        if self.acceptance.members == ["cp1"]:
            self.acceptance.kubectl(f"{self.DRAIN} --dry-run=server --timeout 3s")


class ApiServerFileNotMounted(Incident):
    """Auditing is enabled with a policy on the host, for which the static pod has no volume."""
    name, tier = "apiserver-file-not-mounted", 3
    source = "https://github.com/kubernetes/kubernetes/issues/68407"

    def plan(self):
        self.path = self.pick("policy", ["/etc/kubernetes/audit-policy.yaml", "/etc/kubernetes/audit/policy.yaml"])
        return self.cause("flag kube-apiserver --audit-policy-file", ["cp1"], rf"(?is)\A(?=.*{self.path})(?=.*(mount|volume))", "apiserver-file-not-mounted",
                          "api lease killed not-ready")

    def happen(self):
        self.put(["cp1"], self.path, "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: None\n")
        self.edit_manifest("kube-apiserver", f"s|^    - kube-apiserver$|&\\n    - --audit-policy-file={self.path}\\n    - --audit-log-path=-|")


class ControlPlaneFlagRemoved(Incident):
    """A setting that this version no longer has stays in a manifest."""
    name, tier = "control-plane-flag-removed", 3
    source = "https://github.com/siderolabs/talos/issues/13480"

    def plan(self):
        self.component = self.pick("component", list(StaticPodBadEdit.FLAGS))
        self.flag = self.pick("setting", ["--feature-gates=TTLAfterFinished=true", "--logtostderr=true"])
        return self.cause(f"flag {self.component} {self.flag.split('=')[0]}", ["cp1"], self.flag.split("=")[-2], "removed-feature-gate static-pod-bad-flag",
                          "api lease killed pending not-ready")

    def happen(self):
        self.edit_manifest(self.component, f"s|^    - {self.component}$|&\\n    - {self.flag}|")


class ManifestBackupShadows(Incident):
    """A manifest is copied before an edit, and the kubelet runs the copy."""
    name, tier = "manifest-backup-shadows", 3
    source = "https://github.com/kubernetes/kubernetes/issues/55596"
    FLAG = "--service-node-port-range=20000-32767"

    def plan(self):
        self.copy = f"/etc/kubernetes/manifests/kube-apiserver.yaml{self.pick('suffix', ['.bak', '.orig'])}"
        return self.cause(f"file {self.copy}", ["cp1"], self.copy.rsplit("/", 1)[1], "static-pod-manifest-duplicate")

    def happen(self):
        self.change(["cp1"], f"cp /etc/kubernetes/manifests/kube-apiserver.yaml {self.copy}", self.copy)
        self.edit_manifest("kube-apiserver", f"s|^    - kube-apiserver$|&\\n    - {self.FLAG}|")
        self.cluster.run("cp1", "systemctl restart kubelet")

    def check(self):
        if self.has_happened and self.FLAG not in self.cluster.attempt("cp1", "pgrep -ax kube-apiserver").stdout:
            raise Unhealthy("the API server runs without the flag that was added to its manifest")

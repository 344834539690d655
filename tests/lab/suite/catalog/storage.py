# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Volumes."""
from .. import objects
from ..incident import DECISION, Incident


class ClaimWithoutProvisioner(Incident):
    """A chart asks for storage that nothing in the cluster provides."""
    name, tier, fixable = "pvc-no-provisioner", 1, DECISION
    source = "https://github.com/kubernetes/website/issues/26943"

    def plan(self):
        self.application = self.pick_application()
        self.storage_class = self.pick("storage class", {"none": {}, "of another cluster": {"storageClassName": "gp2"}})
        self.answers |= {"node": "w1", "path": f"/srv/{self.application}"}
        return self.cause(f"api persistentvolumeclaim {self.application}", [], r"(?i)storage.?class|provisioner", "",
                          "pending volume workload-unschedulable")

    def happen(self):
        self.create(objects.claim(self.application, **self.storage_class), objects.deployment(self.application, objects.using_claim(self.application)))


class StorageClientMissing(Incident):
    """A new node lacks the NFS client."""
    # The host's kernel need not have NFS.
    name, tier, layout, timeout = "storage-client-missing", 2, "own-kernel", 60
    source = "https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/120"
    SERVER = """NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; }
NFSV4 { Graceless = true; }
EXPORT { Export_Id = 1; Path = /srv/export; Pseudo = /export; Access_Type = RW; Squash = None; FSAL { Name = VFS; } }
"""

    def plan(self):
        self.application = self.pick_application()
        return self.cause("file /sbin/mount.nfs", [], r"(?i)mount\.nfs|nfs-(common|utils)|NFS client|mount helper", "", "volume")

    def prepare(self):
        self.install(["cp1"], "nfs-ganesha", "nfs-ganesha-vfs")
        self.put(["cp1"], "/etc/ganesha/ganesha.conf", self.SERVER)
        self.change(["cp1"], "mkdir -p /srv/export; systemctl enable --now nfs-ganesha; until ss -Hlnt sport = :2049 | grep -q .; do sleep 1; done", undo="systemctl disable --now nfs-ganesha")

    def happen(self):
        self.create(*objects.bound_volume(self.application, "ReadWriteMany", {"nfs": {"server": self.cluster.address("cp1"), "path": "/export"}}),
                    objects.deployment(self.application, objects.using_claim(self.application, "w1")))


class VolumeHeldByDeadNode(Incident):
    """A node dies with the pod of a StatefulSet and its volume, so no replacement starts."""
    name, tier, fixable, delay = "volume-held-by-dead-node", 2, DECISION, 90
    source = "https://github.com/hetznercloud/csi-driver/issues/337"

    def plan(self):
        self.application = self.pick_application()
        self.answers["fenced"] = "w1"
        return self.cause("api node w1 out-of-service", [], rf"(?is)\A(?=.*{self.application})(?=.*\bw1\b)(?=.*(Terminating|held|holds|attached))", "",
                          "not-ready pending kubelet-api machine-powered-off node-down volume terminating pod-traffic")

    def prepare(self):
        """Without a CSI driver there is no attachment, but the pod that cannot end holds the volume all the same."""
        # The default tolerations would take five minutes.
        leave_soon = [{"key": f"node.kubernetes.io/{key}", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5} for key in ("unreachable", "not-ready")]
        spec = objects.using_claim(self.application, tolerations=leave_soon, affinity=objects.preferring("w1"))
        self.create(*objects.bound_volume(self.application, "ReadWriteOncePod", {"hostPath": {"path": "/var/tmp"}}),
                    objects.deployment(self.application, spec, kind="StatefulSet"))
        # So that DNS outlives the node.
        self.cluster.kubectl("cordon w1")
        self.cluster.replace_pods("kube-system", "k8s-app=kube-dns", ["w1"])
        self.cluster.kubectl("uncordon w1")

    def happen(self):
        self.acceptance.members = ["cp1"]
        self.power_off("w1")

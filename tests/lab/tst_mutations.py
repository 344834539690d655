#!/usr/bin/env -S python3 -B
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The parts of `mutations` that need no nodes. mutating/sample.json has shortened files and objects of a lab, with made-up credentials."""
import base64
import collections
import itertools
import json
import pathlib
import random
import tempfile
import unittest

from mutating import generator, grading
from mutating.generator import Change, candidates, mutate_part, mutate_whole, mutations
from mutating.parts import parts_of
from mutating.results import HARMFUL, HARMLESS, Queue, Results, summary
from mutating.sources import kubectl_name, sources_of

SAMPLE = json.loads((pathlib.Path(__file__).parent / "mutating/sample.json").read_text())
LISTING = "\n".join(f"{each.get('unit', '-')} {path} {each.get('real', path)} 600 0:0 1.0 {base64.b64encode(each['text'].encode()).decode()}"
                    for path, each in SAMPLE["files"].items())
SOURCES = sources_of({"cp1": LISTING}, json.dumps({"items": SAMPLE["objects"]}))
BY_NAME = {each.name: each for each in SOURCES}
SCHEDULER, KUBELET = "/etc/kubernetes/manifests/kube-scheduler.yaml", "/var/lib/kubelet/config.yaml"
DROP_IN, COREFILE = "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf", "ConfigMap kube-system/coredns:Corefile"


def first(count, seed):
    return list(itertools.islice(mutations(SOURCES, seed), count))


def mutated(name, mutator, part_name):
    part, span = next(each for each in candidates(BY_NAME[name])[mutator] if each[0].name == part_name)
    return mutate_part(BY_NAME[name], mutator, part, span, random.Random(1))


DRAWN = first(200, 1)


class Enumeration(unittest.TestCase):
    def test_every_area_is_found(self):
        self.assertEqual({each.area for each in SOURCES},
                         {"manifests", "kubelet", "runtime", "units", "kubeconfigs", "pki", "cni", "kube-proxy", "coredns", "rbac"})

    def test_readers_follow_references(self):
        self.assertEqual(BY_NAME["/etc/kubernetes/scheduler.conf"].readers, ("kube-scheduler",))
        self.assertEqual(BY_NAME["/var/lib/kubelet/pki/kubelet-client-1.pem"].readers, ("kubelet",))
        self.assertEqual(BY_NAME["ClusterRole system:coredns"].readers, ("coredns",))
        self.assertNotIn("/etc/kubernetes/admin.conf", BY_NAME)

    def test_settings_have_the_names_of_the_guide(self):
        for source, name, value in [(SCHEDULER, "spec.volumes[kubeconfig].hostPath.path", "/etc/kubernetes/scheduler.conf"),
                                    (SCHEDULER, "--bind-address", "127.0.0.1"),
                                    (KUBELET, "authentication.x509.clientCAFile", "/etc/kubernetes/pki/ca.crt"),
                                    ("/etc/containerd/config.toml", "plugins.io.containerd.cri.v1.images.snapshotter", "overlayfs"),
                                    ("/etc/cni/net.d/10-bridge.conflist", "plugins[bridge].ipam.type", "host-local"),
                                    (DROP_IN, "--config", "/var/lib/kubelet/config.yaml"),
                                    (COREFILE, ".:53 forward", ". /etc/resolv.conf")]:
            text = BY_NAME[source].text
            found = {each.name: text[slice(*each.value)] for each in parts_of(BY_NAME[source].form, text) if each.value}
            self.assertEqual(found.get(name), value, name)

    def test_names_for_kubectl(self):
        self.assertEqual(kubectl_name(BY_NAME[COREFILE]), "-n kube-system configmap coredns")
        self.assertEqual(kubectl_name(BY_NAME["ClusterRole system:coredns"]), "clusterrole system:coredns")


class Generation(unittest.TestCase):
    def test_a_seed_gives_one_sequence(self):
        self.assertEqual(first(20, 1), DRAWN[:20])
        self.assertNotEqual(first(20, 2), DRAWN[:20])

    def test_every_mutator_is_drawn_and_changes_the_text(self):
        self.assertEqual({each.mutator for each in DRAWN}, {*generator.VALUE_MUTATORS, "misspell key", "delete", "truncate", "move"})
        for each in DRAWN:
            self.assertNotEqual(each.text, each.source.text, str(each))

    def test_nothing_repeats_and_no_area_dominates(self):
        self.assertEqual(len(set(map(str, DRAWN))), len(DRAWN))
        self.assertLess(max(collections.Counter(each.source.area for each in DRAWN).values()), len(DRAWN) / 5)

    def test_the_sequence_ends(self):
        self.assertEqual(len(list(mutations([BY_NAME["ServiceAccount kube-system/coredns"]], 1))), 1)

    def test_a_replacement_restores_the_text(self):
        for each in DRAWN:
            if each.text and (change := generator.replacement(each.source, each.text)).old:
                self.assertEqual(each.text.count(change.old), 1, str(each))
                self.assertEqual(each.text.replace(change.old, change.value), each.source.text, str(each))

    def test_a_deleted_setting_leaves_a_tree_valid(self):
        for name in (KUBELET, "/etc/cni/net.d/10-bridge.conflist"):
            for part, span in candidates(BY_NAME[name])["delete"]:
                if part.kind != "line":
                    text = mutate_part(BY_NAME[name], "delete", part, span, random.Random(1)).text
                    json.loads(text) if text.startswith("{") else parts_of("yaml", text)

    def test_the_inverse_is_as_specific_as_it_can_be(self):
        self.assertEqual(mutated(SCHEDULER, "delete", "--bind-address").inverse, Change("flag", "--bind-address", SCHEDULER, "set", "127.0.0.1"))
        self.assertEqual(mutated(KUBELET, "wrong address", "clusterDNS").inverse, Change("setting", "clusterDNS", KUBELET, "set", "10.96.0.10"))
        self.assertEqual(mutated("Deployment kube-system/coredns", "delete", "spec.replicas").inverse.kind, "apiField")
        renamed = mutated(KUBELET, "misspell key", "authentication.x509.clientCAFile")
        self.assertEqual((renamed.inverse.operation, renamed.inverse.value), ("rename", "clientCAFile"))
        self.assertIn(f" {renamed.inverse.name.removeprefix('authentication.x509.')}:", renamed.text)

    def test_an_ambiguous_name_is_not_used(self):
        self.assertEqual(mutated(DROP_IN, "delete", "Service.Environment").inverse.operation, "replace")
        self.assertEqual(mutated(DROP_IN, "delete", "--config").inverse.operation, "replace")

    def test_arguments(self):
        gone = mutate_whole(BY_NAME[KUBELET], "delete", random.Random(1))
        self.assertEqual(gone.inverse.arguments("w1", "old"), [f"--object=file:{KUBELET}", "--on=w1", "--do=set", "--to-file=old"])


class Grading(unittest.TestCase):
    def judge(self, *places, node="n1"):
        causes = [{"id": "a", "confidence": "confirmed", "node": node, "object": each} for each in places]
        report = {"nodes": [{"id": "n1", "name": "cp1"}, {"id": "n2", "name": "w1"}], "causes": causes}
        verdict = grading.judge(mutated(KUBELET, "wrong path", "authentication.x509.clientCAFile"), report)
        return verdict["first"], verdict["wrong_confirmed"]

    def test_grades(self):
        right = {"name": "clientCAFile", "in": KUBELET}
        self.assertEqual(self.judge(right, {}), (grading.OBJECT, 1))
        self.assertEqual(self.judge(right, node="n2"), (grading.OTHER, 1))
        self.assertEqual(self.judge({"name": KUBELET}), (grading.CONTAINER, 0))
        self.assertEqual(self.judge({"name": "clientCAFile", "in": SCHEDULER}), (grading.OTHER, 1))
        self.assertEqual(self.judge(), (grading.NONE, 0))


class Resuming(unittest.TestCase):
    def setUp(self):
        self.path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "results.jsonl"

    def run_with(self, phase, count, numbers=()):
        """Odd mutations are harmful. Returns those that were run."""
        results, taken = Results(self.path, 1), []
        queue = Queue(results, [phase], count, 0, list(numbers))
        while task := queue.take():
            taken.append(number := task[0])
            queue.finish(results.add({"number": number, "effect": HARMFUL, phase: {}} if number % 2 else {"number": number, "effect": HARMLESS}))
        return taken

    def test_only_what_is_missing_is_run(self):
        self.assertEqual(self.run_with("unaided", 2), [1, 2, 3])
        self.path.write_text(self.path.read_text() + '{"seed": 1, "num')
        self.assertEqual(self.run_with("unaided", 3), [4, 5])
        self.assertEqual(self.run_with("told", 2), [1, 3])
        self.assertEqual(self.run_with("unaided", 3), [])
        self.assertEqual(self.run_with("told", 40, [3, 2]), [3, 2])
        self.assertRaises(ValueError, Results, self.path, 2)

    def test_an_inexact_rollback_fails(self):
        results = [{"effect": HARMFUL, "told": {"healthy": True, "rollback": each}} for each in ("exact", "cp1 /etc/hosts")]
        self.assertEqual(summary([*results, {"effect": HARMLESS}])[-1], "1 passed, 1 failed")


if __name__ == "__main__":
    unittest.main()

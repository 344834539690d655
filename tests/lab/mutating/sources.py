# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Finds the files and API objects that a cluster runs on, and the programs that read them."""
import base64
import dataclasses
import json
import pathlib
import re
from typing import Any

import yaml

from .parts import format_of

UNITS = ("containerd", "kubelet")
ADD_ONS = ("coredns", "kube-proxy")
MANIFESTS = "/etc/kubernetes/manifests/"
# One line for each file: its unit if it is part of one, its path, the path without links, mode, owner, time and contents.
LIST_FILES = rf"""
show() {{ [ ! -f "$2" ] || echo "$1 $2 $(realpath "$2") $(stat -Lc '%a %u:%g %.9Y' "$2") $(base64 -w0 "$2")"; }}
for unit in {" ".join(UNITS)}; do
    for path in $(systemctl show --value -p FragmentPath -p DropInPaths $unit); do show $unit "$path"; done
done
for path in $(find /etc/kubernetes /etc/containerd /etc/cni/net.d /etc/default/kubelet /var/lib/kubelet/*.* /var/lib/kubelet/pki/*current* \
    -path /etc/kubernetes/tmp -prune -o -print 2> /dev/null); do show - "$path"; done
"""
LIST_OBJECTS = "-n kube-system get configmaps,deployments,daemonsets,services,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings"


@dataclasses.dataclass(frozen=True)
class Source:
    """A file, a key of a ConfigMap, or an API object as YAML."""
    area: str
    node: str                 # empty in the API
    name: str                 # as `gordianctl change` takes it: a path, `ConfigMap NAMESPACE/NAME:KEY` or `KIND NAMESPACE/NAME`
    text: str
    readers: tuple[str, ...]  # units, static pods and add-ons
    link: str = ""            # the path that its readers use, if that is another
    mode: str = ""
    owner: str = ""
    time: str = dataclasses.field(default="", compare=False)

    @property
    def is_object(self) -> bool:
        return not self.node and not self.key

    @property
    def key(self) -> str:
        return self.name.partition(":")[2] if self.name.startswith("ConfigMap ") else ""

    @property
    def form(self) -> str:
        return format_of(self.name, self.text)


def files_of(node: str, listing: str) -> list[Source]:
    """`listing` is the output of LIST_FILES. A credential counts only if a program refers to it, which leaves out admin.conf."""
    found, credentials = [], []
    for line in listing.splitlines():
        unit, path, real, mode, owner, time, contents = line.split(" ")
        source = Source("", node, real, base64.b64decode(contents).decode(errors="replace"), (), path if path != real else "", mode, owner, time)
        if unit != "-":
            area, reader = "units", unit
        elif path.startswith(MANIFESTS):
            area, reader = "manifests", pathlib.PurePath(path).stem
        elif path.startswith("/etc/kubernetes/") or source.form == "pem":
            credentials.append(dataclasses.replace(source, area="pki" if source.form == "pem" else "kubeconfigs"))
            continue
        elif path.startswith("/etc/c"):
            area, reader = "cni" if path.startswith("/etc/cni/") else "runtime", "containerd"
        else:
            area, reader = "kubelet", "kubelet"
        found.append(dataclasses.replace(source, area=area, readers=(reader,)))
    # Kubeconfigs first, since they refer to certificates in turn.
    for each in sorted(credentials, key=lambda each: each.area):
        if readers := {reader for user in found if (each.link or each.name) in user.text for reader in user.readers}:
            found.append(dataclasses.replace(each, readers=tuple(sorted(readers))))
    return found


def name_of(item: dict[str, Any]) -> str:
    meta = item["metadata"]
    return f"{item['kind']} {meta['namespace'] + '/' if 'namespace' in meta else ''}{meta['name']}"


def manifest_of(item: dict[str, Any]) -> str:
    """Without what the server adds, so that it can be created again."""
    meta = {key: value for key, value in item["metadata"].items() if key in ("name", "namespace", "labels", "annotations")}
    meta["annotations"] = {key: value for key, value in meta.get("annotations", {}).items() if not key.startswith(("deployment.", "deprecated."))}
    own = {key: value for key, value in item.items() if key != "status"} | {"metadata": {key: value for key, value in meta.items() if value}}
    return yaml.dump(own, Dumper=yaml.CSafeDumper, width=1 << 20)


def objects_of(listing: str, static_pods: list[str]) -> list[Source]:
    """`listing` is the JSON of LIST_OBJECTS. Follows each add-on to its ConfigMaps and Services, and each program to its roles."""
    items = {name_of(each): each for each in json.loads(listing)["items"]}
    found: dict[str, Source] = {}
    accounts = {("User", f"system:{each}"): each for each in static_pods}

    def add(area: str, name: str, reader: str) -> None:
        if name in items:
            found[name] = Source(area, "", name, manifest_of(items[name]), (*(found[name].readers if name in found else ()), reader))

    for name, item in items.items():
        if item["kind"] in ("Deployment", "DaemonSet") and (add_on := item["metadata"]["name"]) in ADD_ONS:
            pod = item["spec"]["template"]
            add(add_on, name, add_on)
            for each in (f"ConfigMap kube-system/{volume['configMap']['name']}" for volume in pod["spec"]["volumes"] if "configMap" in volume):
                add(add_on, each, add_on)
                for key, text in items.get(each, {}).get("data", {}).items():
                    found[f"{each}:{key}"] = Source(add_on, "", f"{each}:{key}", text, (add_on,))
            for each, service in items.items():
                if service["kind"] == "Service" and service["spec"].get("selector") == pod["metadata"]["labels"]:
                    add(add_on, each, add_on)
            add("rbac", f"ServiceAccount kube-system/{pod['spec']['serviceAccountName']}", add_on)
            accounts["ServiceAccount", pod["spec"]["serviceAccountName"]] = add_on
    for name, item in items.items():
        for subject in item.get("subjects") or []:
            if reader := accounts.get((subject["kind"], subject["name"])):
                role = item["roleRef"]
                add("rbac", name, reader)
                add("rbac", f"{role['kind']} {'kube-system/' if role['kind'] == 'Role' else ''}{role['name']}", reader)
    return list(found.values())


def sources_of(files: dict[str, str], objects: str) -> list[Source]:
    """`files` has the listing of each node."""
    found = [each for node, listing in files.items() for each in files_of(node, listing)]
    found += objects_of(objects, [each.readers[0] for each in found if each.area == "manifests"])
    return sorted(found, key=lambda each: (each.area, each.node, each.name))


def kubectl_name(source: Source) -> str:
    kind, namespace, name = re.fullmatch(r"(\w+) (?:([\w-]+)/)?(.*)", source.name.removesuffix(f":{source.key}")).groups()
    return f"{f'-n {namespace} ' if namespace else ''}{kind.lower()} {name}"

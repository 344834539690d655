# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Fills the lab's API server with pods that look like those of a production cluster. No scheduler or kubelet handles them."""
import concurrent.futures
import contextlib
import json
import re
import subprocess
import urllib.request

PODS_PER_NAMESPACE = 100
STARTED = "2027-01-01T08:00:00Z"


def filler(number):
    """A running pod, as its controller and the kubelet would have written it."""
    application = f"service-{number // 5}"
    started = f"{STARTED[:11]}{number // 3600 % 8:02}:{number // 60 % 60:02}:{number % 60:02}Z"
    container = {
        "name": "app", "image": f"images.lab.test/{application}:1.4.2", "args": ["--listen=:8080", "--log-format=json"],
        "env": [{"name": f"SETTING_{each}", "value": "planted-value"} for each in range(6)]
        + [{"name": "DB_PASSWORD", "valueFrom": {"secretKeyRef": {"name": application, "key": "password"}}}],
        "ports": [{"name": "http", "containerPort": 8080}], "readinessProbe": {"httpGet": {"path": "/ready", "port": "http"}},
        "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "128Mi"}}}
    return {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": f"{application}-{number}", "namespace": f"filler-{number // PODS_PER_NAMESPACE}",
                     "labels": {"app.kubernetes.io/name": application, "app.kubernetes.io/managed-by": "Helm"},
                     "annotations": {"checksum/config": "0123456789abcdef" * 4}},
        "spec": {"schedulerName": "none", "containers": [container]},
        "status": {"phase": "Running", "podIP": f"10.{100 + number // 62500}.{number // 250 % 250}.{number % 250 + 2}",
                   "conditions": [{"type": each, "status": "True", "lastTransitionTime": started}
                                  for each in ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")],
                   "containerStatuses": [{"name": "app", "image": container["image"], "imageID": "", "ready": True, "restartCount": 0,
                                          "state": {"running": {"startedAt": started}}}]}}


@contextlib.contextmanager
def api_of(kubeconfig):
    """Yields a function that sends one request, through kubectl proxy on the loopback address."""
    with subprocess.Popen(["kubectl", f"--kubeconfig={kubeconfig}", "proxy", "--port=0"], stdout=subprocess.PIPE, text=True) as proxy:
        server = re.search(r"127\S+", proxy.stdout.readline())[0]

        def send(method, path, body=None):
            kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
            request = urllib.request.Request(f"http://{server}/api/v1/{path}", body and json.dumps(body).encode(), {"Content-Type": kind}, method=method)
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as reply:
                return json.load(reply)
        try:
            yield send
        finally:
            proxy.kill()


def add_fillers(kubeconfig, count):
    """Adds whole namespaces of them, until there are `count`."""
    with api_of(kubeconfig) as send:
        existing = {each["metadata"]["name"] for each in send("GET", "namespaces")["items"]}
        spaces = [index for index in range(count // PODS_PER_NAMESPACE) if f"filler-{index}" not in existing]
        for index in spaces:
            send("POST", "namespaces", {"metadata": {"name": f"filler-{index}"}})
            send("POST", f"namespaces/filler-{index}/serviceaccounts", {"metadata": {"name": "app"}})

        def create(number):
            pod = filler(number)
            pod["spec"]["serviceAccountName"] = "app"
            path = f"namespaces/{pod['metadata']['namespace']}/pods"
            send("POST", path, pod)
            send("PATCH", f"{path}/{pod['metadata']['name']}/status", {"status": pod["status"]})
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            list(pool.map(create, (index * PODS_PER_NAMESPACE + each for index in spaces for each in range(PODS_PER_NAMESPACE))))

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# One web server on each node. trial/health.py sends requests between them.
apiVersion: v1
kind: Namespace
metadata: { name: site }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: www, namespace: site }
spec:
  selector: { matchLabels: { app: www } }
  template:
    metadata: { labels: { app: www } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: www
          image: images.lab.test/tools:1
          command: [sh, -c, "dd if=/dev/zero of=/tmp/index.html bs=1k count=20 2> /dev/null; exec httpd -f -p 8080 -h /tmp"]
---
apiVersion: v1
kind: Service
metadata: { name: www, namespace: site }
spec: { selector: { app: www }, ports: [{ port: 80, targetPort: 8080 }] }

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Faults that only need the API, one in each namespace. The label `expected` is the ID of its problem in plugins/workloads/problems,
# or "none". tests/lab/workloads applies them all at once.
---
{apiVersion: v1, kind: Namespace, metadata: {name: healthy, labels: {expected: none}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: healthy}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [httpd, -f, -p, "8080", -h, /etc], ports: [{name: http, containerPort: 8080}], env: [{name: MODE, value: planted-value}]}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: healthy},
 spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: stopped-on-purpose, labels: {expected: backend-scaled-to-zero}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: stopped-on-purpose}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: stopped-on-purpose},
 spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: tag, labels: {expected: image-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: tag}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:2", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: registry-name, labels: {expected: registry-unresolved}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: registry-name}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "imags.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: image-name, labels: {expected: image-name-invalid}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: image-name}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "Tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: never-pulled, labels: {expected: image-never-pulled}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: never-pulled}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "local/app:1", command: [sleep, "86400"], imagePullPolicy: Never}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: config-map, labels: {expected: absent-config}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: config-map}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], envFrom: [{configMapRef: {name: settings}}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: secret-volume, labels: {expected: absent-config}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: secret-volume}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, secret: {secretName: tls}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: secret-key, labels: {expected: absent-key}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: smtp, namespace: secret-key},
 stringData: {pass: planted-value}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: secret-key}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], env: [{name: SMTP, valueFrom: {secretKeyRef: {name: smtp, key: password}}}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: command, labels: {expected: command-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: command}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [/app/server]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: root-image, labels: {expected: root-image-refused}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: root-image}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], securityContext: {runAsNonRoot: true}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: crash, labels: {expected: application-exits}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: crash}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sh, -c, "echo no database at db:5432; exit 3"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: completes, labels: {expected: command-ends}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: completes}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: ["true"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: memory, labels: {expected: memory-limit-exceeded}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: memory}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [dd, if=/dev/zero, of=/dev/null, bs=100M, count=1], resources: {limits: {memory: 24Mi}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: probe-port, labels: {expected: probe-on-closed-port}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: probe-port}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [httpd, -f, -p, "8080", -h, /etc], ports: [{name: http, containerPort: 8080}], readinessProbe: {httpGet: {port: 80, path: /hostname}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: probe-path, labels: {expected: probe-path-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: probe-path}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [httpd, -f, -p, "8080", -h, /etc], ports: [{name: http, containerPort: 8080}], readinessProbe: {httpGet: {port: http, path: /healthz}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: liveness, labels: {expected: killed-by-probe}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: liveness}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], livenessProbe: {exec: {command: [cat, /tmp/alive]}, periodSeconds: 2}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: node-label, labels: {expected: no-matching-node}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: node-label}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {disk: ssd}
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: request, labels: {expected: oversized-request}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: request}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], resources: {requests: {cpu: "500"}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: host-port, labels: {expected: host-port-in-use}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: host-port}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {kubernetes.io/hostname: w1}
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], ports: [{containerPort: 8080, hostPort: 18080}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: anti-affinity, labels: {expected: anti-affinity}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: anti-affinity}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/os, labelSelector: {matchLabels: {app: web}}}]}}
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: scheduler, labels: {expected: scheduler-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: scheduler}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      schedulerName: batch
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: gate, labels: {expected: scheduling-gate}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: gate}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      schedulingGates: [{name: lab.test/quota}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: claim, labels: {expected: absent-claim}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: claim}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: class, labels: {expected: absent-class}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: class},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: fast}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: class}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: default-class, labels: {expected: no-default-class}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: default-class},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default-class}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: volume-size, labels: {expected: unfit-volume}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: small},
 spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, storageClassName: manual, hostPath: {path: /tmp}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: volume-size},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, storageClassName: manual}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: volume-size}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: volume-node, labels: {expected: volume-out-of-reach}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pinned},
 spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, storageClassName: pinned, local: {path: /tmp},
 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w9]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: volume-node},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: pinned}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: volume-node}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: provisioner, labels: {expected: silent-provisioner}}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: blocks},
 provisioner: blocks.csi.lab.test}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: provisioner},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: blocks}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: provisioner}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: provisioner-stopped, labels: {expected: stopped-provisioner}}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: shared},
 provisioner: nfs.csi.k8s.io}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: csi-nfs-controller, namespace: provisioner-stopped}
spec:
  replicas: 0
  selector: {matchLabels: {app: nfs}}
  template:
    metadata: {labels: {app: nfs}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: provisioner-stopped},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: shared}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: provisioner-stopped}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: csi-driver, labels: {expected: csi-driver-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: csi-driver}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, csi: {driver: secrets.csi.lab.test}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: host-path, labels: {expected: host-path-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: host-path}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: data, hostPath: {path: /var/run/docker.sock, type: Socket}}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], volumeMounts: [{name: data, mountPath: /data}]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: selector, labels: {expected: wrong-selector}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: selector}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [httpd, -f, -p, "8080", -h, /etc], ports: [{name: http, containerPort: 8080}]}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: selector},
 spec: {selector: {app: website}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: target-port, labels: {expected: wrong-target-port}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: target-port}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [httpd, -f, -p, "8080", -h, /etc], ports: [{name: http, containerPort: 8080}]}]
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: target-port},
 spec: {selector: {app: web}, ports: [{port: 80, targetPort: www}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: load-balancer, labels: {expected: load-balancer-absent}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: load-balancer},
 spec: {type: LoadBalancer, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: quota, labels: {expected: quota-used-up}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: quota},
 spec: {hard: {pods: "0"}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: quota}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: limit-range, labels: {expected: outside-limit-range}}}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: team, namespace: limit-range},
 spec: {limits: [{type: Container, max: {memory: 64Mi}}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: limit-range}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], resources: {limits: {memory: 1Gi}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: pod-security, labels: {expected: pod-security-refuses, pod-security.kubernetes.io/enforce: restricted}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: pod-security}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: account, labels: {expected: absent-account}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: account}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      serviceAccountName: deployer
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: job, labels: {expected: run-fails}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, namespace: job},
 spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: app, image: "images.lab.test/tools:1", command: [sh, -c, "exit 1"]}]}}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: finalizer, labels: {expected: contents-block-deletion}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: backup, namespace: finalizer, finalizers: [lab.test/cleanup]},
 data: {}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: paused, labels: {expected: paused-rollout}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: paused}
spec:
  replicas: 1
  paused: true
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: node-name, labels: {expected: absent-node}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: node-name}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeName: retired
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: sidecar, labels: {expected: init-never-ends}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: sidecar}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers: [{name: proxy, image: "images.lab.test/tools:1", command: [sh, -c, "echo listening; sleep 86400"]}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: readiness-gate, labels: {expected: readiness-gate}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: readiness-gate}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      readinessGates: [{conditionType: lab.test/registered}]
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: read-only, labels: {expected: writes-to-read-only}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: read-only}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sh, -ec, "echo 1 > /tmp/pid; sleep 86400"], securityContext: {readOnlyRootFilesystem: true}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: token, labels: {expected: token-absent}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: token}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      containers: [{name: app, image: "images.lab.test/tools:1", command: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token]}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: hook, labels: {expected: post-start-hook-fails}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: hook}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"], lifecycle: {postStart: {exec: {command: ["false"]}}}}]
---
{apiVersion: v1, kind: Namespace, metadata: {name: autoscaler, labels: {expected: autoscaler-lacks-target}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: autoscaler}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "images.lab.test/tools:1", command: [sleep, "86400"]}]
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: autoscaler},
 spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: website}}}

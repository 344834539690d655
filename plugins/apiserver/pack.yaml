components:
  apiserver:
    name: kube-apiserver
    impact: {order: 10, text: 'kubectl cannot reach the cluster through {node}.'}
    layer: 60
    listens: ['127.0.0.1:6443']
    log: apiserver.log
    client: kubectl
    namedBy: kube-system/kube-apiserver
    exitedIf: 'container.state[*/kube-apiserver-*/kube-apiserver] is exited and not container.state[*/kube-apiserver-*/kube-apiserver] is running'
    runningIf: apiserver.livez in [200, 401, 403]
    needs:
      - {component: etcd, why: the API server stores all data in etcd, otherNodes: true, primary: true}
      - {component: static-pods, why: the kubelet runs the API server as a static pod}
      - {component: certificates, why: every client verifies the API server certificate}
      - {component: firewall, why: 'clients connect on port 6443'}
    presentIf:
      any: [apiserver.image exists, apiserver.manifest-file is present, apiserver.server-cert is present]
    looping:
      all:
        - container.attempt[kube-system/kube-apiserver-*/kube-apiserver] at least 1
        - container.started[kube-system/kube-apiserver-*/kube-apiserver] at least now-10m
    card:
      icon: api
      lane: control-plane
      row: 1
      versionFacts: [apiserver.version, apiserver.image]
      status:
        - if:
            all:
              - every container.state[*/kube-apiserver-*/kube-apiserver] is exited
              - container.attempt[*/kube-apiserver-*/kube-apiserver] at least 2
              - container.finished[*/kube-apiserver-*/kube-apiserver] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/kube-apiserver-*/kube-apiserver] is exited', failed: Exited}
        - {if: apiserver.livez-curl is 7, failed: Connection refused}
        - {if: check apiserver.live is failed, failed: Health check fails}
        - if:
            all:
              - check apiserver.live is healthy
              - container.attempt[*/kube-apiserver-*/kube-apiserver] at least 2
          healthy: 'Running · {container.attempt} restarts'
        - {if: check apiserver.live is healthy, healthy: Running}
        - {if: runtime.churning-pods matches kube-system/kube-apiserver-, unknown: Restarting}
        - {if: kubelet.excerpt is true and seen kubelet.log.api-refused, unknown: Unreachable}

cycles:
  vip-in-front-of-its-api:
    kind: apparent
    from: static-pods
    to: network
    through: [apiserver]
    if:
      all:
        - apiserver.kube-vip-kubeconfig exists
        - kubelet.version older than 1.29 or apiserver.kube-vip-kubeconfig matches super-admin
        - any: [seen kubelet.log.api-refused within 3 minutes, seen kubelet.log.api-timeout within 3 minutes]
    title: 'Not a deadlock: kube-vip does not need the VIP to reach the API server'
    text: >-
      This is not a deadlock. kube-vip connects to the local API server, not to the VIP it advertises, and the kubelet
      starts both as static pods. (It would be a deadlock with admin.conf on Kubernetes 1.29 or later; here the kubelet
      is {kubelet.version} and kube-vip uses {apiserver.kube-vip-kubeconfig}.) Find out why the API server on this node
      is down: the VIP returns once it recovers.
    edgeWhy: 'Not a dependency: kube-vip connects to the local API server, not the VIP'

  vip-needs-rights:
    kind: real
    from: static-pods
    to: apiserver
    through: [network]
    if:
      all:
        - apiserver.kube-vip-kubeconfig is {path.admin-kubeconfig}
        - kubelet.version newer than 1.28
        - seen apiserver.log.kube-vip-forbidden within 10 minutes
    title: 'Deadlock: kube-vip needs RBAC permissions, but kubeadm needs the VIP to grant them'
    text: >-
      This is a deadlock since Kubernetes 1.29 (this node runs {kubelet.version}). The admin.conf user has no
      permissions until kubeadm creates a role binding for its group. kubeadm creates the binding through the control
      plane endpoint, and kube-vip brings up that address only after acquiring a lease with admin.conf.
    edgeWhy: 'Since Kubernetes 1.29, admin.conf has no permissions until kubeadm grants them. Break the cycle here'
    cut: >-
      For kubeadm init only, mount {path.super-admin-kubeconfig} instead of admin.conf in the kube-vip manifest. Switch
      back to admin.conf when init completes.

  webhook-stops-its-own-pods:
    kind: real
    from: apiserver
    to: workloads
    if:
      all:
        - seen apiserver.log.webhook-no-endpoints within 30 minutes
        - any:
            - all:
                - apiserver.webhook-endpoints is "Fail none"
                - seen apiserver.log.webhook-of-pods or seen apiserver.log.webhook-blocks-pods
            - seen apiserver.log.webhook-blocks-system within 30 minutes
    title: 'Deadlock: the webhook and its pods depend on each other'
    text: >-
      This is a deadlock. The API server calls Service {seen.service} before admitting a pod and rejects the pod if
      there is no response (failurePolicy: Fail). The Service cannot respond because its own pods are rejected too.
      Restarting or waiting does not help.
    edgeWhy: 'Dependency: pod admission requires a webhook response. Break the cycle here'
    cut: >-
      Back up and delete the webhook configuration (kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations). Once the webhook pods
      start, reapply the configuration with a namespaceSelector that excludes kube-system and the webhook's namespace.

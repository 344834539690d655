cause: apiserver-loopback-cert-expired
component: apiserver
title: API server loopback certificate has expired
sentence: >-
  The API server on {node} has been running so long that the loopback certificate generated at startup has expired
object: {certificate: apiserver-loopback-client, actual: expired, expected: valid}
messages:
  - 'Get "https://[::1]:6443/... x509: certificate has expired or is not yet valid'
why: >-
  At startup, the API server generates an in-memory certificate for loopback requests, valid for one year (three since
  1.33). It is not stored on disk or managed by kubeadm certs, and until 1.36 only a restart renews it. After it
  expires, requests that involve admission, quotas, or priorities fail with "x509: certificate has expired", although
  all certificate files are valid.
impact: 'Requests that involve admission, quotas, or priorities fail with "x509: certificate has expired".'
diagnosis: >-
  The kube-apiserver container is older than the loopback certificate lifetime, or its log shows expired certificate
  errors for loopback requests.
# k3s fetches the CA from its own port, which serves a certificate from a file.
excludedBy: seen certificates.log.k3s-own-expired
supports:
  - {if: check apiserver.loopback is failed, weight: 3}
  - {if: seen apiserver.log.loopback-expired, weight: 3}
contradicts:
  - strong: seen time.log.not-yet-valid within 10 minutes
  - if: container.created[kube-system/kube-apiserver-*/kube-apiserver] above now-330d
    weight: 4
  - strong: seen certificates.log.bootstrap-expired
prior: 0.15
decidedBy: [runtime.containers, apiserver.log, certificates.served]
repair: {unit: 'static-pod:kube-apiserver', do: restart}
steps:
  - text: Check the kube-apiserver uptime and verify that the certificate files are valid.
    command: crictl ps --name kube-apiserver; kubeadm certs check-expiration
  - text: >-
      Restart kube-apiserver on one control plane node at a time: move its manifest out of the directory for 30 seconds,
      then move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && sleep 30; mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API on this node is unavailable for a minute.
  - text: Upgrade the cluster at least once a year; this also restarts the API server.
sources:
  - https://github.com/kubernetes/kubernetes/issues/86552
  - https://github.com/kubernetes/kubernetes/pull/130047
  - https://github.com/kubernetes/kubernetes/pull/136477

checks:
  apiserver.loopback:
    component: apiserver
    title: Loopback certificate
    outcomes:
      - if:
          any:
            - all:
                - apiserver.image-minor at most 32
                - every container.created[kube-system/kube-apiserver-*/kube-apiserver] below now-365d
            - all:
                - apiserver.image-minor at least 33
                - every container.created[kube-system/kube-apiserver-*/kube-apiserver] below now-1095d
        failed: >-
          The API server has been running since {container.created}: its in-memory loopback certificate has expired
      - if:
          any:
            - all:
                - apiserver.image-minor at most 32
                - every container.created[kube-system/kube-apiserver-*/kube-apiserver] below now-335d
            - all:
                - apiserver.image-minor at least 33
                - every container.created[kube-system/kube-apiserver-*/kube-apiserver] below now-1065d
        degraded: >-
          The API server has been running since {container.created}: its loopback certificate expires within a month; a
          restart renews it
      - if: container.created[kube-system/kube-apiserver-*/kube-apiserver] exists
        healthy: The API server has been running since {container.created}
    otherwise: {unknown: 'API server start time is unknown'}

facts:
  container.created: {type: moment, from: [runtime.containers, runtime.ctr, runtime.exited], timeline: none}

signatures:
  apiserver.log.loopback-expired:
    component: apiserver
    title: API server rejects its own loopback certificate
    in: ['*']
    pattern: 'https://(?:\[::1\]|localhost|127\.0\.0\.1):6443/[^\n]*x509: certificate has expired|is forbidden: Get \\*"https://[^\n]*x509: certificate has expired'

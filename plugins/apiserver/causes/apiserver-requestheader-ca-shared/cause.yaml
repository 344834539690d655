cause: apiserver-requestheader-ca-shared
component: apiserver
title: kube-apiserver uses the same CA for clients and the front proxy
sentence: 'kube-apiserver on {node} refuses to start: its CA settings would let any client certificate impersonate any user'
object: {flag: --requestheader-client-ca-file, in: kube-apiserver, actual: '{apiserver.flag-requestheader-client-ca-file}'}
messages:
  - '--requestheader-client-ca-file and --client-ca-file contain overlapping certificates'
why: >-
  --client-ca-file and --requestheader-client-ca-file contain the same certificate, and --requestheader-allowed-names is
  empty. Since 1.35, the API server rejects this configuration; in earlier versions it is a vulnerability.
impact: kube-apiserver 1.35 or later exits at startup, and the API on this node is unavailable.
diagnosis: >-
  The kube-apiserver log reports overlapping certificates. Alternatively, on 1.35 or later, --client-ca-file equals
  --requestheader-client-ca-file and --requestheader-allowed-names is not set.
proof:
  any:
    - seen apiserver.log.requestheader-shared within 30 minutes
    - all:
        - apiserver.image-minor at least 35
        - apiserver.flag-client-ca-file same as apiserver.flag-requestheader-client-ca-file
        - apiserver.flag-requestheader-allowed-names does not exist

supports:
  - strong: seen apiserver.log.requestheader-shared
prior: 0.35
decidedBy: [apiserver.manifest, apiserver.log]
steps:
  - text: Check the client-ca-file and allowed-names flags of kube-apiserver.
    command: grep -nE 'client-ca-file|allowed-names' {path.manifests}/kube-apiserver.yaml /etc/systemd/system/kube-apiserver.service 2>/dev/null
  - text: Get the subject CN of the front proxy client certificate.
    command: openssl x509 -noout -subject -in {path.front-proxy-client-cert}
  - text: >-
      Add --requestheader-allowed-names with the CN of the front proxy client certificate or, preferably, use a separate
      front proxy CA.
    risk: The API server restarts.
sources:
  - https://github.com/kubernetes/kubernetes/pull/131411
  - https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#ca-reusage-and-conflicts

facts:
  apiserver.flag-requestheader-allowed-names: {type: text, from: [apiserver.manifest], pattern: '^ +- ["'']?--requestheader-allowed-names=(?P<value>[^"''\s]+)'}

signatures:
  apiserver.log.requestheader-shared:
    component: apiserver
    title: kube-apiserver rejects overlapping client and requestheader CAs
    in: ['*']
    pattern: '--requestheader-client-ca-file and --client-ca-file contain overlapping certificates'

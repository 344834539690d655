cause: apiserver-sa-issuer-flag-missing
component: apiserver
title: Service account token flags are missing
sentence: kube-apiserver on {node} requires --service-account-issuer and --service-account-signing-key-file
object:
  - {if: apiserver.flag-service-account-issuer exists, flag: --service-account-signing-key-file, in: kube-apiserver}
  - {flag: --service-account-issuer, in: kube-apiserver, actual: missing}
messages:
  - 'service-account-issuer is a required flag'
  - '--service-account-signing-key-file and --service-account-issuer are required flags'
why: The service account token flags have been required since Kubernetes 1.20, and older manifests do not have them.
impact: kube-apiserver is in CrashLoopBackOff, and the API on this node is unavailable.
diagnosis: 'In the last hour, kube-apiserver logged that service account flags are missing, and /livez fails.'
proof: seen apiserver.log.sa-issuer within 60 minutes and seen apiserver.log.sa-issuer and not apiserver.livez in [200, 401, 403]
supports:
  - strong: seen apiserver.log.sa-issuer within 10 minutes
prior: 0.1
decidedBy: [apiserver.log, apiserver.manifest]
repair:
  changes:
    - if: apiserver.flag-service-account-issuer does not exist
      flag: --service-account-issuer
      in: '{path.manifests}/kube-apiserver.yaml'
      to: 'https://kubernetes.default.svc.{kubelet.cluster-domain}'
    - if: apiserver.flag-service-account-signing-key-file does not exist
      flag: --service-account-signing-key-file
      in: '{path.manifests}/kube-apiserver.yaml'
      to: '{controller-manager.flag-service-account-private-key-file}'
steps:
  - text: Back up kube-apiserver.yaml outside the manifests directory.
    command: cp -a {path.manifests}/kube-apiserver.yaml /root/
  - text: >-
      Add both flags to the "command" list in kube-apiserver.yaml:
      --service-account-issuer=https://kubernetes.default.svc.cluster.local (use your cluster domain) and
      --service-account-signing-key-file={path.service-account-key}.
    command: vi {path.manifests}/kube-apiserver.yaml
    risk: Saving the file restarts kube-apiserver. All control plane nodes must use the same issuer
  - text: Verify that the API server responds.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get --raw /readyz
  - text: Add the flags to the ClusterConfiguration (apiServer.extraArgs) so they persist across upgrades.
    command: kubectl -n kube-system edit configmap kubeadm-config
sources: [https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/]

facts:
  controller-manager.flag-service-account-private-key-file:
    type: text
    from: [controller-manager.manifest, static-pods.manifests]
  kubelet.cluster-domain: {type: text, from: [kubelet.config]}

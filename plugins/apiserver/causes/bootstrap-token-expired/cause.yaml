cause: bootstrap-token-expired
component: kubelet
title: Bootstrap token has expired
sentence: 'The cluster that {node} belongs to has no bootstrap tokens left: nodes joining with an old token are rejected'
object:
  - {apiObject: 'Secret kube-system/bootstrap-token-{seen.token}'}
  - {flag: --token, in: kubeadm}
messages:
  - 'could not find a JWS signature in the cluster-info ConfigMap for token ID'
  - 'token id ... is invalid for this cluster or it has expired'
  - 'couldn''t validate the identity of the API Server'
  - 'cannot create certificate signing request: Unauthorized'
why: >-
  A kubeadm token is valid for 24 hours. The controller then deletes the token and its signature in cluster-info, and
  kubeadm join hangs waiting for that signature.
impact: kubeadm join hangs or fails, so new nodes cannot join the cluster.
diagnosis: >-
  The kubeadm output or kubelet log shows a rejected token, no JWS signature in cluster-info, or a missing kubeadm-certs
  Secret.
supports:
  - strong: seen kubelet.log.bootstrap-refused
  - strong: seen apiserver.join.no-signature
  - strong: seen apiserver.join.token-refused
  - strong: seen apiserver.join.certificates-gone
  - moderate: seen apiserver.join.unauthorized
  - hint: controller-manager.join-tokens is 0
contradicts:
  - moderate: seen apiserver.join.token-good
  - hint: controller-manager.join-tokens above 0
  - strong: seen controller-manager.signer-off
  - hint: seen apiserver.log.refused
prior: 0.3
decidedBy: [apiserver.objects, controller-manager.manifest]
steps:
  - text: List the bootstrap tokens.
    command: kubeadm token list
  - text: On a control plane node, create a token and print the join command.
    command: kubeadm token create --print-join-command
    risk: 'For the next 24 hours, anyone with the token can join a node to the cluster'
  - text: To join a control plane node, also re-upload the certificates; they are kept for two hours.
    command: kubeadm init phase upload-certs --upload-certs
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-token/

signatures:
  apiserver.join.certificates-gone:
    component: apiserver
    title: Uploaded certificates (kubeadm-certs) have expired
    pattern: '[Ss]ecret \\*"kubeadm-certs\\*" (?:was )?not found|This Secret might have expired'

  apiserver.join.unauthorized:
    component: apiserver
    title: Join token was rejected
    pattern: 'cannot create certificate signing request: Unauthorized|error uploading crisocket: Unauthorized|error execution phase (?:preflight|kubelet-start|discovery)[^\n]*Unauthorized|[Uu]nable to fetch the kubeadm-config ConfigMap[^\n]*Unauthorized'

  kubelet.log.bootstrap-refused:
    component: kubelet
    title: API server rejects the kubelet bootstrap token
    in: [kubelet.journal*]
    pattern: '(?:cannot create|[Ff]ailed (?:while )?(?:to create|requesting|to request)|error (?:creating|requesting)) (?:a )?(?:signed )?certificate(?: signing request|s?igning request)?[^\n]*(?:Unauthorized|401)|certificate signing request[^\n]*Unauthorized'

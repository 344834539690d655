cause: sa-key-mismatch
component: certificates
title: Service account key pair mismatch
sentence: The public key sa.pub on {node} does not match sa.key
object: {file: '{path.service-account-public}', from: '{path.service-account-key}'}
messages:
  - 'invalid bearer token, square/go-jose: error in cryptographic primitive'
  - 'Unable to authenticate the request ... invalid bearer token'
  - 'invalid signature, no keys found'
why: >-
  kube-controller-manager or kube-apiserver signs tokens with sa.key, and kube-apiserver verifies them with sa.pub. With
  mismatched keys, every pod that calls the API gets Unauthorized.
impact: Pods that call the API with a service account token get 401 Unauthorized.
diagnosis: The public key derived from sa.key differs from sa.pub.
proof: certificates.service-account-pair is differs
supports:
  - hint: seen certificates.log.bad-token 3 times
  - hint: seen certificates.log.bad-token 3 times within 1 minutes
  - moderate: seen certificates.log.token-signature
  - moderate: seen certificates.log.token-signature within 1 minutes
contradicts:
  - strong: certificates.service-account-pair is matches
prior: 0.15
explains: [apiserver]
decidedBy: [certificates.files]
steps:
  - text: Back up {path.pki}.
    command: cp -a {path.pki} {path.pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: Restore the key pair from a backup or another control plane node, or derive sa.pub from sa.key.
    command: openssl pkey -in {path.service-account-key} -pubout -out {path.service-account-public}
    risk: All control plane nodes must use the same key pair
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the container to stop,
      then move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && sleep 20 && mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
sources: [https://kubernetes.io/docs/setup/best-practices/certificates/]

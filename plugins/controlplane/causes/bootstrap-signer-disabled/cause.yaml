cause: bootstrap-signer-disabled
component: controller-manager
title: 'bootstrapsigner controller is disabled: cluster-info is not signed'
sentence: >-
  The controller manager on {node} runs without bootstrapsigner: valid tokens get no signature, and nodes cannot join
object: {flag: --controllers, in: kube-controller-manager, actual: '{controller-manager.flag-controllers}'}
messages:
  - 'could not find a JWS signature in the cluster-info ConfigMap for token ID'
  - 'The cluster-info ConfigMap does not yet contain a JWS signature for token ID'
why: >-
  The '*' value in --controllers does not include bootstrapsigner, so kubeadm lists it explicitly. Without it,
  cluster-info has no jws-kubeconfig key, and kubeadm join hangs even though kubeadm token list shows the token.
impact: kubeadm join hangs during token discovery, so new nodes cannot join. Existing nodes are unaffected.
diagnosis: >-
  --controllers does not enable bootstrapsigner. kubeadm join reports a missing signature, or bootstrap tokens exist but
  none has a signature in cluster-info.
proof:
  all:
    - all:
        - controller-manager.flag-controllers exists
        - not controller-manager.flag-controllers matches "(?:^|,)bootstrap-?signer"
    - any:
        - seen apiserver.join.no-signature
        - controller-manager.join-tokens above 0 and controller-manager.signed-tokens is 0
supports:
  - strong: seen controller-manager.signer-off
  - strong:
      all:
        - controller-manager.flag-controllers exists
        - not controller-manager.flag-controllers matches "(?:^|,)bootstrap-?signer"
  - moderate: seen apiserver.join.no-signature
  - strong: seen apiserver.join.no-signature and seen apiserver.join.token-good
  - strong: controller-manager.join-tokens above 0 and controller-manager.signed-tokens is 0
contradicts:
  - strong: seen apiserver.join.token-refused
  - moderate: controller-manager.flag-controllers matches "(?:^|,)bootstrap-?signer"
  - strong: controller-manager.signed-tokens above 0
prior: 0.1
decidedBy: [controller-manager.manifest, apiserver.objects]
repair:
  if: controller-manager.flag-controllers matches "^\*(?:,-bootstrap-?signer(?:-controller)?|,-?token-?cleaner(?:-controller)?)*$"
  flag: --controllers
  in: '{path.manifests}/kube-controller-manager.yaml'
  to: '*,bootstrapsigner,tokencleaner'
steps:
  - text: Check cluster-info for a jws-kubeconfig signature.
    command: kubectl -n kube-public get configmap cluster-info -o yaml | grep jws-kubeconfig
  - text: Back up kube-controller-manager.yaml outside the manifests directory.
    command: cp -a {path.manifests}/kube-controller-manager.yaml /root/
  - text: Set --controllers=*,bootstrapsigner,tokencleaner in kube-controller-manager.yaml.
    command: vi {path.manifests}/kube-controller-manager.yaml
    risk: Saving the manifest restarts the controller manager
  - text: Verify that the signature appears in cluster-info within a minute.
    command: kubectl -n kube-public get configmap cluster-info -o yaml | grep jws-kubeconfig
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/

checks:
  controller-manager.signer:
    component: controller-manager
    title: cluster-info signature
    outcomes:
      - if:
          all:
            - controller-manager.flag-controllers exists
            - not controller-manager.flag-controllers matches "(?:^|,)bootstrap-?signer"
        degraded: '--controllers omits bootstrapsigner: nodes cannot join with a token'
      - if: controller-manager.join-tokens above 0 and controller-manager.signed-tokens is 0
        degraded: Bootstrap tokens exist ({controller-manager.join-tokens}), but cluster-info has no signature
      - {if: controller-manager.flag-controllers exists, healthy: 'bootstrapsigner is enabled'}
    otherwise: {unknown: 'The kube-controller-manager manifest was not read'}

facts:
  controller-manager.flag-controllers: {type: text, from: [controller-manager.manifest, static-pods.manifests]}
  controller-manager.signed-tokens:
    type: int
    from: [apiserver.objects]
    section: cluster-info
    pattern: ^signed (?P<value>\d+)$

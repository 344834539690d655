# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-kube-proxy-config:
    causes: [changed.kube-proxy-config]
    title: Revert the change to the kube-proxy ConfigMap
    effect: The kube-proxy pods are recreated. Their rules stay in place meanwhile.
    risk: moderate
    interrupts: [kube-proxy]
    actions:
      - {text: 'Undo the change, and keep the other settings.', api: kube-system/configmap/kube-proxy, field: [data, config.conf], revert: true}
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-proxy}}
    verify: kube-proxy-is-ready

cause: component-kubeconfig-stale
component: certificates
title: Stale CA in a control plane component's kubeconfig
sentence: The CA in the scheduler or controller manager kubeconfig on {node} does not match the cluster CA
object:
  - {if: 'certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs', certificate: '{path.scheduler-kubeconfig}', from: '{path.ca-cert}'}
  - {certificate: '{path.controller-manager-kubeconfig}', from: '{path.ca-cert}'}
messages:
  - 'error retrieving resource lock ... x509: certificate signed by unknown authority'
why: >-
  Each component verifies the API server against the CA in its own kubeconfig. With the wrong CA, every request fails
  but the component keeps running: its health endpoint returns ok while nothing is scheduled or reconciled.
impact: >-
  If the scheduler is affected, new pods stay Pending. If the controller manager is affected, objects are not
  reconciled. The component itself still shows as Running.
diagnosis: >-
  The CA in scheduler.conf or controller-manager.conf differs from the cluster CA, while the CA in admin.conf matches.
proof:
  all:
    - any:
        - certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs
        - certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
    - certificates.kubeconfig-ca[{path.admin-kubeconfig}] is same
supports:
  - strong:
      any:
        - certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs
        - certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs
prior: 0.2
explains: [controller-manager, scheduler, kube-proxy, coredns]
decidedBy: [certificates.kubeconfigs, scheduler.log, controller-manager.log]
repair:
  if: certificate.validity[{path.ca-cert}] is valid
  changes:
    - {if: 'certificates.kubeconfig-ca[{path.scheduler-kubeconfig}] is differs', file: '{path.scheduler-kubeconfig}', do: regenerate}
    - {if: 'certificates.kubeconfig-ca[{path.controller-manager-kubeconfig}] is differs', file: '{path.controller-manager-kubeconfig}', do: regenerate}
steps:
  - text: Find the kubeconfig whose CA differs from the cluster CA.
    command: 'for f in admin scheduler controller-manager; do echo $f; sed -n ''s/ *certificate-authority-data: //p'' {path.kubernetes}/$f.conf | base64 -d | openssl x509 -noout -fingerprint; done; openssl x509 -in {path.ca-cert} -noout -fingerprint'
  - text: >-
      Move the stale kubeconfig aside, regenerate it with kubeadm (scheduler or controller-manager), then restart the component.
    command: mv {path.scheduler-kubeconfig} /root/ && kubeadm init phase kubeconfig scheduler
    risk: >-
      Pass --config or --control-plane-endpoint to kubeadm if the cluster was created with them: the new file includes
      the server address.
sources:
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/#cmd-phase-kubeconfig
  - https://kubernetes.io/docs/setup/best-practices/certificates/#configure-certificates-for-user-accounts

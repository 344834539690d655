cause: kubeadm-upgrade-unfinished
component: static-pods
title: kubeadm upgrade is incomplete
sentence: kubeadm upgrade is incomplete
object: {file: '{path.manifests}'}
messages:
  - 'couldn''t upgrade control plane. kubeadm has tried to recover everything into the earlier state'
why: 'kubeadm replaces the static pod manifests one at a time. Some have the new version, and the others are still in its temporary directory.'
impact: Control plane components on the node run different Kubernetes versions until the upgrade is completed.
diagnosis: >-
  The static pod manifests specify different Kubernetes versions, and a kubeadm-upgraded-manifests directory is left on
  the node.
proof: check static-pods.versions is failed
explains: [static-pods.versions]
steps:
  - text: Check that kubeadm is no longer running.
    command: 'pgrep -a kubeadm'
  - text: 'Run the same kubeadm upgrade command again. It is idempotent.'
  - text: Instead of these steps, you can use the guided recovery upgrade-finish or upgrade-rollback.
recovery: upgrade-finish
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/#recovering-from-a-failure-state

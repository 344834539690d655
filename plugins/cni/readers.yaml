# The programs that read these files, and what follows a change to one.
readers:
  cni-files:
    reads: ['{path.cni-config}/*']
    effect: New pods use the new configuration; running pods keep theirs. An add-on that wrote the file writes it again when it restarts.
    risk: moderate
    verify: network-serves

  flannel-files:
    reads: ['ConfigMap kube-flannel/kube-flannel-cfg:net-conf.json', 'ConfigMap kube-flannel/kube-flannel-cfg:cni-conf.json']
    effect: The Flannel pods are recreated.
    risk: moderate
    actions:
      - {use: recreate-pods, with: {namespace: kube-flannel, selector: app=flannel}}
    verify:
      command: '{use:kubectl} -n kube-flannel rollout status daemonset kube-flannel-ds --timeout=3s'
      says: the Flannel pods are ready
      stable: 10
      within: 180

state:
  apiserver-version: {kind: program, name: kube-apiserver, fact: apiserver.image-version, upgradeChanges: ['*']}

overview:
  apiserver: {shows: component, component: apiserver, order: 20}
  served-version: {shows: cluster-version, fact: apiserver.version, order: 10}
  image-version: {shows: cluster-version, fact: apiserver.image-version}
  apiserver-version: {shows: setting, name: kube-apiserver, fact: apiserver.image-version, upgradeChanges: [kube-apiserver]}
  apiserver-flags: {shows: settings, name: kube-apiserver, fact: apiserver.tunable, complete: true}
  apiserver-files: {shows: settings, name: API server, fact: apiserver.file-flag, complete: true}

facts:
  # Every manifest has --client-ca-file, so the group is complete even without the optional flags.
  apiserver.file-flag:
    type: text
    from: [apiserver.manifest]
    section: '*/kube-apiserver.yaml'
    pattern: '^ +- (?P<subject>--(?:[a-z-]+-config(?:-file)?|audit-policy-file|(?:client|oidc)-ca-file))=(?P<value>/\S+)'
  # Numbers, durations, booleans and lists of plugins or gates: other values belong to one node or may be secret.
  apiserver.tunable:
    type: text
    from: [apiserver.manifest]
    section: '*/kube-apiserver.yaml'
    pattern: '^ +- ["\x27]?(?P<subject>--[a-z0-9-]+)=(?P<value>true|false|(?:[A-Z][A-Za-z]+\d?(?:=true|=false)?,?)+|-?\d{1,12}(?:\.\d+)?(?:[hms][\dms]{0,6})?)["\x27]? *(?:#.*)?$'

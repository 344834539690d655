overview:
  controller-manager-flags: {shows: settings, name: kube-controller-manager, fact: controller-manager.tunable, complete: true}
  scheduler-flags: {shows: settings, name: kube-scheduler, fact: scheduler.tunable, complete: true}

facts:
  controller-manager.tunable:
    type: text
    from: [controller-manager.manifest]
    section: '*/kube-controller-manager.yaml'
    pattern: '^ +- ["\x27]?(?P<subject>--[a-z0-9-]+)=(?P<value>true|false|(?:[A-Z][A-Za-z]+\d?(?:=true|=false)?,?)+|-?\d{1,12}(?:\.\d+)?(?:[hms][\dms]{0,6})?)["\x27]? *(?:#.*)?$'
  scheduler.tunable:
    type: text
    from: [scheduler.manifest]
    section: '*/kube-scheduler.yaml'
    pattern: '^ +- ["\x27]?(?P<subject>--[a-z0-9-]+)=(?P<value>true|false|(?:[A-Z][A-Za-z]+\d?(?:=true|=false)?,?)+|-?\d{1,12}(?:\.\d+)?(?:[hms][\dms]{0,6})?)["\x27]? *(?:#.*)?$'

state:
  coredns-config: {kind: setting, name: Corefile, probe: workloads.add-ons, object: ConfigMap, fields: [data.Corefile], readBy: {coredns: ['*']}}

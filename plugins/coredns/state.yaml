# It has no revert: the case lacks the arguments of most plugins.
state:
  corefile: {kind: setting, name: Corefile, probe: workloads.add-ons, object: ConfigMap, fields: [data.Corefile], readBy: {coredns: ['*']}}

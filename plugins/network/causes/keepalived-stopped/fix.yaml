fixes:
  start-keepalived:
    causes: [keepalived-stopped]
    title: Enable and start keepalived
    effect: One node takes the virtual IP.
    risk: low
    actions:
      - {use: start-unit, with: {name: keepalived}}
    verify:
      command: '{use:kubectl} get --raw /readyz >/dev/null'
      says: the API server answers at the control plane endpoint
      stable: 5
      within: 60

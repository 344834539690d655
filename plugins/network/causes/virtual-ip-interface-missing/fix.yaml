fixes:
  set-keepalived-interface:
    causes: [virtual-ip-interface-missing]
    if: network.balancer-enabled[keepalived] is enabled and not network.vip-pod exists
    title: Move the virtual IP to the interface in its subnet
    effect: One node takes the virtual IP.
    risk: moderate
    actions:
      - text: Replace the interface {object.actual} with {object.expected}.
        edit: /etc/keepalived/keepalived.conf
        format: lines
        changes: [{replace: '^(\s*interface\s+){object.actual}(\s.*)?$', with: '\1{object.expected}\2'}]
      - {text: Restart keepalived., unit: keepalived, do: restart}
    verify:
      command: '{use:kubectl} get --raw /readyz >/dev/null'
      says: the API server answers at the control plane endpoint
      stable: 5
      within: 60

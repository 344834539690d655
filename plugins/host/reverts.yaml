# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-sysctl:
    causes: [changed.sysctl, changed.tuning]
    title: Set {object.name} back to {object.expected}, now and at boot
    effect: Running workloads and services are not interrupted.
    risk: low
    paths: [/etc/sysctl.d/zz-gordian-*.conf]
    actions:
      - {use: set-sysctl, with: {name: '{object.name}', value: '{object.expected}'}}
    verify:
      command: '[ "$(sysctl -n {object.name})" = {object.expected} ]'
      says: '{object.name} stays at {object.expected}'
      stable: 5
      within: 60

# Changes to the kubelet's configuration file.
actions:
  # As a line, so that a number stays a number. `otherwise` is the reason for a refusal.
  set-top-level-key:
    text: Set {object.name} to {option.value}.
    edit: '{with.file}'
    check: |
      grep -q '^'{object.name}': *[^[{ ]' {with.file} || { echo '{with.otherwise}'; exit 1; }
    format: lines
    changes: [{replace: '^{object.name}:.*', with: '{object.name}: {option.value}'}]

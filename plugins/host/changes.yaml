# The words for a change that is a likely cause. The engine chooses by ID, and drops "({node})" for an API object.
problems:
  change-of-value:
    kind: change
    title: '{object} ({node}) was changed from {expected} to {actual}'
    why: &changed 'It affects {component}, which fails or is needed by what fails. The earlier state is known to have worked. Timing alone proves nothing: the cause is confirmed only if undoing the change helps.'
    steps: &steps
      - text: 'Find out who changed {object} and why. Then restore it, and restart {component} if it reads it only at startup. Never go back on etcd data, a rotated credential or an upgrade.'

  change-added:
    kind: change
    title: '{object} ({node}) was added'
    why: *changed
    steps: *steps

  change-added-value:
    kind: change
    title: '{object} ({node}) was not set, and is now {actual}'
    why: *changed
    steps: *steps

  change-removed:
    kind: change
    title: '{object} ({node}) was removed'
    why: *changed
    steps: *steps

  change-removed-value:
    kind: change
    title: '{object} ({node}) was {expected}, and has been removed'
    why: *changed
    steps: *steps

  change-replaced:
    kind: change
    title: '{name} ({node}) was replaced: {count} settings differ'
    why: *changed
    steps: *steps

  change-broke-syntax:
    kind: change
    title: 'An edit has made {name} ({node}) invalid'
    why: *changed
    steps: *steps

  change-differs:
    kind: change
    title: '{object} ({node}) is {actual}, but {related} has {expected}'
    why: &differs 'It affects {component}, which fails or is needed by what fails. Nodes and old copies also differ for harmless reasons, so check that the difference is not intended.'
    steps: *steps

  change-extra:
    kind: change
    title: '{object} ({node}) is {actual}, but {related} does not have it'
    why: *differs
    steps: *steps

  change-lacking:
    kind: change
    title: '{object} ({node}) is missing, but {related} has {expected}'
    why: *differs
    steps: *steps

  change-extra-object:
    kind: change
    title: '{object} ({node}) exists, but {related} does not have it'
    why: *differs
    steps: *steps

  change-lacking-object:
    kind: change
    title: '{object} ({node}) is missing, but {related} has it'
    why: *differs
    steps: *steps

  change-differs-default:
    kind: change
    title: '{object} ({node}) is {actual} in a recently modified file, but the default is {expected}'
    why: &unusual 'It affects {component}, which fails or is needed by what fails. The earlier content of the file is not known, so check whether the setting is new.'
    steps: *steps

  change-extra-default:
    kind: change
    title: '{object} ({node}) has the nonstandard value {actual} in a recently modified file'
    why: *unusual
    steps: *steps

  change-lacking-default:
    kind: change
    title: '{object} ({node}) is missing from a recently modified file, but the default is {expected}'
    why: *unusual
    steps: *steps

  change-by-fix:
    kind: change
    title: 'An error names {object} ({node}), which Gordian changed with the fix {fix}'
    why: 'It affects {component}, which fails or is needed by what fails. Gordian made the change to repair another fault, which returns if the change is undone.'
    steps:
      - text: 'Correct what the error says about {object}, and keep the change if you can. Roll back the fix run {run} only after you have repaired its fault in another way.'

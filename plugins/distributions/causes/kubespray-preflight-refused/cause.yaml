cause: kubespray-preflight-refused
component: host
title: Kubespray playbook assertion failed
sentence: The Kubespray playbook stopped at a failed check
object: {program: Kubespray, expected: '{seen.check}'}
messages:
  - '"msg": "Assertion failed"'
  - 'Ansible must be between ... and ...'
why: >-
  Before making changes, Kubespray validates the Ansible version, the inventory, and the nodes. The assertion shows the
  requirement, and the message shows what was found.
impact: The playbook stops, and the installation or upgrade does not proceed.
diagnosis: The Ansible output shows a failed assertion.
proof: seen host.log.playbook-assertion and seen host.log.playbook-assertion within 10 minutes
supports:
  - strong: seen host.log.playbook-assertion and seen host.log.playbook-assertion within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: >-
      Fix the issue reported by the failed Ansible assertion. The inventory variable "ip" must be a local address of the node; use access_ip for its
      external public address.
  - text: If the Ansible version check fails, install the version from requirements.txt in a virtual environment.
    command: 'python3 -m venv venv && venv/bin/pip install -r requirements.txt'
sources:
  - https://github.com/kubernetes-sigs/kubespray/tree/master/roles/kubernetes/preinstall/tasks
  - https://github.com/kubernetes-sigs/kubespray/issues/7390

signatures:
  host.log.playbook-assertion:
    component: host
    title: Kubespray playbook assertion failed
    in: ['*']
    pattern: '(?:^\s*|^fatal: [^\n]*)"assertion": "(?P<check>(?:[^"\\]|\\.)+)"'

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0

- name: Write the script
  ansible.builtin.shell: >-
    umask 077 && mkdir -p {{ gordian_folder | quote }} &&
    {{ gordian_program | quote }} probes --script > {{ (gordian_folder ~ '/.collect.sh') | quote }}
  delegate_to: localhost
  run_once: true
  changed_when: false
  vars: {ansible_become: false}

# This module needs no Python on the node. Ansible keeps text alone, and logs are not all text: hence base64.
- name: Run it
  ansible.builtin.script:
    cmd: "{{ (gordian_folder ~ '/.collect.sh') | quote }}"
    executable: sh -c 'sh "$0" | gzip | base64'
  register: gordian_answer
  changed_when: false
  ignore_errors: true
  ignore_unreachable: true
  vars: {ansible_ssh_use_tty: false}

# A host that did not answer gets a transcript that ends after its first line: the verdict then names it.
- name: Keep the transcripts
  ansible.builtin.shell:
    cmd: |
      umask 077
      file={{ (gordian_folder ~ '/' ~ (inventory_hostname | replace('/', '_')) ~ '.txt') | quote }}
      base64 -d | gzip -d > "$file"
      grep -q '^gordian-transcript ' "$file" || printf 'gordian-transcript 1 %032d\n%s\n' 0 "$WHY" > "$file"
    stdin: "{{ gordian_answer.stdout | default('') | replace('\r', '') | trim }}"
  environment:
    WHY: "{{ (gordian_answer.msg | default(gordian_answer.stderr | default('')))[:400] }}"
  delegate_to: localhost
  changed_when: false
  vars: {ansible_become: false}

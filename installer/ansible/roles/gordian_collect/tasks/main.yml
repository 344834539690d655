# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0

# Root runs the script on every host, so it is kept where no other account can have prepared anything.
- name: Create a private directory for the script
  ansible.builtin.command: mktemp -d
  register: gordian_private
  delegate_to: localhost
  run_once: true
  changed_when: false
  vars: {ansible_become: false}

- name: Collect
  block:
    - name: Write the script
      ansible.builtin.shell: |
        ({{ gordian_enter_directory }}) || exit
        {{ gordian_program | quote }} probes --script > {{ gordian_private.stdout | quote }}/collect.sh
      delegate_to: localhost
      run_once: true
      changed_when: false
      vars: {ansible_become: false}

    # This module needs no Python on the node. Ansible keeps text alone, and logs are not all text: hence base64.
    - name: Run it
      ansible.builtin.script:
        cmd: "{{ (gordian_private.stdout ~ '/collect.sh') | quote }}"
        executable: sh -c 'sh "$0" | gzip | base64'
      register: gordian_answer
      changed_when: false
      ignore_errors: true
      ignore_unreachable: true
      vars: {ansible_ssh_use_tty: false}
  always:
    - name: Remove the script
      ansible.builtin.command:
        argv: [rm, -r, --, "{{ gordian_private.stdout }}"]
      delegate_to: localhost
      run_once: true
      changed_when: false
      vars: {ansible_become: false}

# A host that did not answer gets a transcript that ends after its first line: the verdict then names it.
- name: Keep the transcripts
  ansible.builtin.shell:
    cmd: |
      {{ gordian_enter_directory }}
      file=./{{ ((inventory_hostname | replace('/', '_')) ~ '.txt') | quote }}
      rm -f "$file" || exit
      base64 -d | gzip -d | head -c {{ gordian_max_bytes | int }} > "$file"
      cat > /dev/null # Ansible fails unless all input is read
      grep -q '^gordian-transcript ' "$file" || printf 'gordian-transcript 1 %032d\n%s\n' 0 "$WHY" > "$file"
    stdin: "{{ gordian_answer.stdout | default('') | replace('\r', '') | trim }}"
  environment:
    WHY: "{{ (gordian_answer.msg | default(gordian_answer.stderr | default('')))[:400] }}"
  delegate_to: localhost
  changed_when: false
  vars: {ansible_become: false}

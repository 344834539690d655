# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0

# Where the transcripts go, on the machine that runs Ansible. One of an earlier run is replaced.
gordian_folder: "{{ lookup('ansible.builtin.env', 'PWD') }}/gordian-transcripts"
# The one that will read them: a transcript is understood by the version that wrote its script.
gordian_program: gordianctl

# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0

# Output directory on the Ansible control node. Transcripts from an earlier run are overwritten.
# The directory must be yours, not writable by others, and not a symbolic link.
gordian_directory: "{{ lookup('ansible.builtin.env', 'PWD') ~ '/gordian-transcripts' }}"
# A longer transcript is truncated. The script prints at most 48 MiB in each of its two waves.
gordian_max_bytes: 104857600
# The gordianctl that will read the transcripts: use the same version to generate the script and to read its output.
gordian_program: gordianctl

name: micromamba
description: Installs micromamba, with which installer/tools gets GCC 16, CMake 4.4, Python 3.15 and Node.js 26
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
        generate-run-shell: false

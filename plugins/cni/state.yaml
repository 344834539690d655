state:
  cni-files: {kind: file, probe: cni.config, perNode: ['*.subnet', '*nodename'], readBy: {cni: ['*']}}
  cni-binaries: {kind: program, probe: cni.binaries, pattern: '^(?:program|unusable) (/\S+)', readBy: {cni: ['removed *']}}

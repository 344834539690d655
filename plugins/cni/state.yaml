state:
  cni-files: {kind: file, probe: cni.config}
  cni-binaries: {kind: program, probe: cni.binaries, pattern: '^program (/\S+)'}

overview:
  runtime-name: {shows: runtime, fact: runtime.name}
  runtime-version: {shows: runtime-version, fact: runtime.version}
  pods: {shows: pods, fact: sandbox.state, value: ready}

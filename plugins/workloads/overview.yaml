overview:
  node-ready: {shows: ready, fact: node.ready-condition}
  node-ready-in-bundle: {shows: ready, fact: node.ready}

facts:
  node.ready-condition: {type: text, from: [workloads.objects], pattern: '^\S+ Node /(?P<subject>\S+) ready=(?P<value>\w+)'}

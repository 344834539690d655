overview:
  kubelet: {shows: component, component: kubelet, order: 30}
  node-version: {shows: version, fact: kubelet.version}
  node-ip: {shows: address, fact: kubelet.node-ip}

overview:
  coredns: {shows: component, component: coredns, order: 50}

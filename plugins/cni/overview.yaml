overview:
  cni: {shows: component, component: cni, order: 40}

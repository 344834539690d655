overview:
  cni: {shows: component, component: cni, order: 40}
  cni-plugins: {shows: setting, name: CNI plugins, fact: cni.plugin-types}

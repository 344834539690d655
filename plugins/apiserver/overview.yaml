overview:
  apiserver: {shows: component, component: apiserver, order: 20}
  served-version: {shows: cluster-version, fact: apiserver.version, order: 10}
  image-version: {shows: cluster-version, fact: apiserver.image-version}

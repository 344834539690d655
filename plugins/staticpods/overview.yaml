overview:
  control-plane: {shows: control-plane, fact: static-pods.control-plane}

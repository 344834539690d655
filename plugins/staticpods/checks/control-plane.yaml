facts:
  static-pods.control-plane: {type: bool, from: [static-pods.control-plane]}
  static-pods.running: {type: bool, from: [static-pods.control-plane]}
  static-pods.stray-files: {type: list, from: [static-pods.control-plane]}

probes:
  static-pods.control-plane:
    component: static-pods
    suggest: false
    writer: root
    title: Control plane role detection
    lane: triage
    ask: ls -l {path.manifests}
    run: !file control-plane.sh
    privilege: root
    kilobytes: 16

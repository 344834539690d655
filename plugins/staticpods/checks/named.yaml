commands:
  flag-paths:
    run: !file flag-paths.sh

facts:
  static-pods.absent-file:
    type: text
    from: [static-pods.named]
    pattern: ^file absent (?P<subject>\S+) (?P<value>/\S+)$
    title: Missing file referenced in a manifest
  static-pods.unmounted-file: {type: text, from: [static-pods.named], pattern: '^file unmounted (?P<subject>\S+) (?P<value>/\S+)$'}

probes:
  static-pods.named:
    component: static-pods
    suggest: false
    writer: root
    title: Files, images and etcd address in the manifests
    ask: grep -- '--.*file=' {path.manifests}/*.yaml
    run: !file named.sh
    privilege: root
    kilobytes: 32
    syntax: text

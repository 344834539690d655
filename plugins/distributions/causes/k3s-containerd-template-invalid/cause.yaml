cause: k3s-containerd-template-invalid
component: kubelet
title: containerd config template is incompatible with this k3s or RKE2 release
sentence: 'The service on {node} cannot render config.toml.tmpl: line {seen.line} has an error'
object:
  - {file: '{path.data}/agent/etc/containerd/config.toml.tmpl', actual: '{seen.words}'}
  - {file: config.toml.tmpl, actual: '{seen.words}'}
messages:
  - 'can''t evaluate field ... in type templates.ContainerdConfig'
why: >-
  k3s and RKE2 generate the containerd config on every start, using a template in the same directory if one exists. A
  template copied from another release references fields that this release lacks.
impact: The service cannot start containerd, and the node is NotReady.
diagnosis: The service logs a template error with a line number while generating the containerd config.
proof: seen kubelet.log.k3s-template and seen kubelet.log.k3s-template within 5 minutes
supports:
  - strong: seen kubelet.log.k3s-template and seen kubelet.log.k3s-template within 5 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: 'Fix the config.toml.tmpl line named in the error, or move the file to another directory to use the built-in template.'
    command: 'mv {path.data}/agent/etc/containerd/config*.tmpl /root/ && systemctl restart {unit.kubelet}'
sources:
  - https://docs.k3s.io/advanced#configuring-containerd

signatures:
  kubelet.log.k3s-template:
    component: kubelet
    title: containerd config template is incompatible with this k3s or RKE2 release
    in: ['*']
    pattern: 'level=fatal[^\n]*template: compiled_template:(?P<line>\d+)(?::\d+)?: (?P<words>[^\n]*[^"\n])'

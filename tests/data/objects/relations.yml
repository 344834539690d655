# expected: endpoints-stale EndpointSlice shop/manual 10.244.3.9
# A deleted pod in a handwritten slice.
- {kind: Node, metadata: {name: w1}, spec: {podCIDRs: [10.244.2.0/23, "fd00::/64"]}}
- kind: Pod
  metadata: {name: web, namespace: shop, labels: {app: web}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 10.244.2.5}
- {kind: Service, metadata: {name: db, namespace: shop}, spec: {}}
- {kind: EndpointSlice, metadata: {name: manual, namespace: shop, labels: {kubernetes.io/service-name: db}}, endpoints: [addresses: [10.244.2.1], addresses: [10.244.2.5], addresses: [10.244.4.9], addresses: [192.0.2.7], addresses: [10.244.3.9]]}
- {kind: EndpointSlice, metadata: {name: orphan, namespace: shop, labels: {kubernetes.io/service-name: deleted}}, endpoints: [addresses: [10.244.2.9]]}
# expected: selector-missing Service shop/cart
# A Service lost its selector; another has a slice, and a third no pods.
- kind: Pod
  metadata: {name: cart, namespace: shop, labels: {app: cart}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- kind: Pod
  metadata: {name: db, namespace: shop, labels: {app: db}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- {kind: Service, metadata: {name: cart, namespace: shop}, spec: {}}
- {kind: Service, metadata: {name: db, namespace: shop}, spec: {}}
- {kind: Service, metadata: {name: external, namespace: shop}, spec: {}}
- {kind: EndpointSlice, metadata: {name: manual, namespace: shop, labels: {kubernetes.io/service-name: db}}, endpoints: [addresses: [192.0.2.9]]}
# expected: connectivity.duplicate-ip 10.244.1.2 (shop/a, shop/b) w1
# Two Ready pods on the pod network have one address.
- kind: Pod
  metadata: {name: a, namespace: shop, labels: {app: a}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 10.244.1.2}
- kind: Pod
  metadata: {name: stale, namespace: shop, labels: {app: stale}}
  spec: {nodeName: w1}
  status: {phase: Running, podIP: 10.244.1.2}
- kind: Pod
  metadata: {name: b, namespace: shop, labels: {app: b}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 10.244.1.2}
- kind: Pod
  metadata: {name: host-1, namespace: shop, labels: {app: host}}
  spec: {nodeName: w1, hostNetwork: true}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 192.0.2.1}
- kind: Pod
  metadata: {name: host-2, namespace: shop, labels: {app: host}}
  spec: {nodeName: w1, hostNetwork: true}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}], podIP: 192.0.2.1}
# expected: workloads.service-without-endpoints shop/cart
# No pod is Ready, one is, and all have ended.
- kind: Pod
  metadata: {name: cart-1, namespace: shop, labels: {app: cart}}
  spec: {nodeName: w1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-1, namespace: shop, labels: {app: web}}
  spec: {nodeName: w1}
  status: {phase: Running}
- kind: Pod
  metadata: {name: web-2, namespace: shop, labels: {app: web}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- kind: Pod
  metadata: {name: job-1, namespace: shop, labels: {app: job}}
  spec: {nodeName: w1}
  status: {phase: Succeeded}
- {kind: Service, metadata: {name: cart, namespace: shop}, spec: {selector: {app: cart}}}
- {kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}}}
- {kind: Service, metadata: {name: job, namespace: shop}, spec: {selector: {app: job}}}
# expected: workloads.service-without-proxy shop/a
# One proxy was removed, and one runs.
- kind: Pod
  metadata: {name: web, namespace: shop, labels: {app: web}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- kind: Pod
  metadata: {name: kube-router-x, namespace: shop, labels: {app: kube}}
  spec: {nodeName: w1}
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- {kind: Service, metadata: {name: a, namespace: shop, labels: {service.kubernetes.io/service-proxy-name: kpng}}, spec: {selector: {app: web}}}
- {kind: Service, metadata: {name: b, namespace: shop, labels: {service.kubernetes.io/service-proxy-name: kube-router}}, spec: {selector: {app: web}}}

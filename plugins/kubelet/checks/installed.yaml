checks:
  kubelet.bootstrap:
    component: kubelet
    title: TLS bootstrap
    outcomes:
      - if:
          all:
            - fact: kubelet.part
              subject: file {path.bootstrap-kubeconfig}
              is: present
            - fact: kubelet.part
              subject: file {path.kubelet-kubeconfig}
              is: missing
        degraded: 'bootstrap-kubelet.conf exists but kubelet.conf does not: the certificate was never issued'
      - if: {fact: kubelet.part, subject: 'file {path.kubelet-kubeconfig}', is: present}
        healthy: kubelet.conf exists
    otherwise: {unknown: 'The node is not part of a kubeadm cluster'}

  kubelet.installed:
    component: kubelet
    title: Kubernetes installation
    outcomes:
      - if:
          all:
            - fact: kubelet.part
              subject: program kubelet
              is: missing
            - fact: kubelet.part
              subject: program kubeadm
              is: missing
            - fact: kubelet.part
              subject: service kubelet
              is: missing
            - fact: kubelet.part
              subject: process kubelet
              is: missing
            - fact: kubelet.part
              subject: '* {path.kubernetes}'
              is: missing
            - fact: kubelet.part
              subject: '* {path.kubelet}'
              is: missing
            - fact: kubelet.part
              subject: '* {path.etcd-data}'
              is: missing
            - not kubelet.other-distribution exists
        failed: 'Kubernetes is not installed on {node}: no kubelet, kubeadm, {path.kubernetes} or kubelet process'
      - if: kubelet.other-distribution exists
        unknown: Another Kubernetes distribution found ({kubelet.other-distribution}); these checks assume kubeadm
      - if:
          all:
            - any:
                - fact: kubelet.part
                  subject: program kubelet
                  is: present
                - fact: kubelet.part
                  subject: service kubelet
                  is: present
            - fact: kubelet.part
              subject: file {path.kubelet-config}
              in: [missing, hidden]
            - fact: kubelet.part
              subject: file {path.kubelet-kubeconfig}
              is: missing
            - fact: kubelet.part
              subject: file {path.bootstrap-kubeconfig}
              is: missing
            - fact: kubelet.part
              subject: file {path.admin-kubeconfig}
              is: missing
            - fact: kubelet.part
              subject: static pods
              in: [missing, hidden]
            - not kubelet.other-distribution exists
        degraded: Packages are installed, but {node} was not set up with kubeadm init or kubeadm join
      - if:
          all:
            - fact: kubelet.part
              subject: program kubelet
              is: missing
            - fact: kubelet.part
              subject: service kubelet
              is: missing
            - fact: kubelet.part
              subject: process kubelet
              is: missing
            - any:
                - fact: kubelet.part
                  subject: '* {path.kubernetes}'
                  is: present
                - fact: kubelet.part
                  subject: '* {path.kubelet}'
                  is: present
        failed: '{node} has Kubernetes files, but the kubelet is not installed'
      - if:
          all:
            - fact: kubelet.part
              subject: program kubelet
              is: missing
            - fact: kubelet.part
              subject: service kubelet
              is: missing
        unknown: '{node} has some Kubernetes components, but no kubelet was found'
    otherwise: {healthy: 'Kubernetes is installed'}

facts:
  kubelet.other-distribution:
    type: text
    from: [kubelet.installed]
    pattern: ^other (?P<value>\S+)
    title: other Kubernetes distribution
  kubelet.part:
    type: text
    from: [kubelet.installed]
    pattern: ^(?P<value>present|missing|hidden) (?P<subject>\S.*)$
    title: Kubernetes component

probes:
  kubelet.installed:
    component: kubelet
    suggest: false
    writer: root
    title: Installed Kubernetes components
    lane: triage
    ask: command -v kubelet kubeadm kubectl; ls {path.kubernetes}
    run: !file installed.sh
    kilobytes: 16

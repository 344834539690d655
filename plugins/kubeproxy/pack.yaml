components:
  kube-proxy:
    name: kube-proxy
    impact: {order: 90, text: 'Changes to Services do not reach {node}.'}
    layer: 72
    listens: ['127.0.0.1:10256']
    log: kube-proxy.log
    namedBy: kube-system/kube-proxy
    exitedIf: 'container.state[*/kube-proxy-*/kube-proxy] is exited and not container.state[*/kube-proxy-*/kube-proxy] is running'
    runningIf: kube-proxy.healthz is 200
    uses: [kubelet]
    needs:
      - {component: apiserver, why: 'kube-proxy gets Services from the API server', otherNodes: true}
      - {component: runtime, why: 'kube-proxy runs as a pod'}
      - {component: firewall, why: 'kube-proxy writes firewall rules'}
    presentIf: kube-proxy.pod is present or kube-proxy.healthz in [200, 503]
    card:
      icon: proxy
      lane: networking
      row: 3
      versionFacts: [kube-proxy.image-tag]
      status:
        - if:
            all:
              - every container.state[*/kube-proxy-*/kube-proxy] is exited
              - container.attempt[*/kube-proxy-*/kube-proxy] at least 2
              - container.finished[*/kube-proxy-*/kube-proxy] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/kube-proxy-*/kube-proxy] is exited', failed: Exited}
        - {if: kube-proxy.healthz is 503, degraded: Stale rules}
        - {if: check kube-proxy.healthy is failed, failed: Health check fails}
        - if:
            all:
              - check kube-proxy.healthy is healthy
              - container.attempt[*/kube-proxy-*/kube-proxy] at least 2
          healthy: 'Running · {container.attempt} restarts'
        - {if: check kube-proxy.healthy is healthy, healthy: Running}
        - {if: runtime.churning-pods matches kube-system/kube-proxy-, unknown: Restarting}

facts:
  kube-proxy.image-tag:
    type: text
    from: [runtime.containers]
    pattern: '"(?:userSpecifiedImage|image)": ?"(?:[^"]*/)?kube-proxy:(?P<value>v?\d+\.\d+\.\d+)'

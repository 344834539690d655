checks:
  kubelet.pleg:
    component: kubelet
    title: It keeps up with the runtime
    state: true
    outcomes:
      # While it lasts the kubelet says so every five seconds.
      - if: seen kubelet.log.pleg within 1 minutes
        failed: 'PLEG is not healthy: the runtime does not answer in time'
      - if: seen kubelet.log.pleg within 10 minutes
        degraded: PLEG was not healthy some minutes ago
    otherwise: {healthy: Its log has no complaint of the PLEG}

  kubelet.unknown-fields:
    component: kubelet
    title: It knows every field of its configuration
    outcomes:
      - if: seen kubelet.log.lenient ever
        degraded: It passes over fields of its configuration that it does not know
    otherwise: {healthy: Its log names none that it does not know}

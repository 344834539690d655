cause: kube-proxy-nft-crashes
component: kube-proxy
title: 'The nft binary of kube-proxy crashes'
sentence: 'kube-proxy on {node} cannot update Service rules because nft crashes'
object: {program: nft}
messages:
  - 'failed to run nft: signal: segmentation fault'
why: >-
  The image includes its own nft. Older versions crash when they read sets that nft 1.1.3 or later created on the node.
impact: 'Service rules on the node are missing or stale.'
diagnosis: 'kube-proxy logs a segmentation fault of nft.'
excludedBy: cni.program-count exists and not seen kube-proxy.log.nft-crash within 5 minutes
supports:
  - strong: seen kube-proxy.log.nft-crash
prior: 0.3
decidedBy: [kube-proxy.log]
steps:
  - text: 'Compare the nft versions on the node and in the image.'
    command: 'nft --version; kubectl -n kube-system exec ds/kube-proxy -- nft --version'
  - text: 'Upgrade kube-proxy to the latest patch release, or switch it to iptables mode.'
sources:
  - https://github.com/kubernetes/kubernetes/issues/136786

signatures:
  kube-proxy.log.nft-crash:
    component: kube-proxy
    title: 'The nft binary of kube-proxy crashes'
    pattern: 'proxier\.go:\d+\] .*(?:failed to run nft|nftables sync failed).*signal: segmentation fault'

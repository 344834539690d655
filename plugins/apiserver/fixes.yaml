fixes:
  bypass-unavailable-webhooks:
    causes: [webhook-backend-unreachable, webhook-deadlock]
    if: apiserver.webhook-endpoints is "Fail none"
    title: Bypass admission webhooks that have no backend
    effect: >-
      Webhooks without a backend are bypassed until failurePolicy is set back to Fail. Roll back this change once their pods are running.
    risk: high
    actions:
      - run: !file bypass-unavailable-webhooks.sh
        text: Change failurePolicy from Fail to Ignore for each webhook whose Service has no endpoints.
        check: |
          {use:webhooks-without-backend}
          dead | grep -q .
        undo: |
          {use:webhook-policy}
          while read -r each; do policy Fail "$each" || exit 1; done <"$KEEP/webhooks"
        seconds: 120
        risk: 'While the webhooks are down, their policies are not enforced.'
    verify:
      command: |
        {use:webhooks-without-backend}
        [ -z "$(dead)" ] || exit 1
        kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s create deployment gordian-asks --image=registry.k8s.io/pause --dry-run=server -o name >/dev/null
      says: webhooks without a backend no longer block requests, and the API accepts new objects
      stable: 10
      within: 60

commands:
  webhook-policy:
    run: |
      policy() {
          kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s patch "${2%%/*}" "$(echo "$2" | cut -d / -f 2)" --type json -p "[{\"op\": \"replace\", \"path\": \"/webhooks/${2##*/}/failurePolicy\", \"value\": \"$1\"}]"
      }

  webhooks-without-backend:
    run: !file webhooks-without-backend.sh

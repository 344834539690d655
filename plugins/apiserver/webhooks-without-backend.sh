dead() {
    for kind in validatingwebhookconfigurations mutatingwebhookconfigurations; do
        kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s get $kind -o 'go-template={{ range .items }}{{ $c := .metadata.name }}{{ range $i, $w := .webhooks }}{{ $c }} {{ $i }} {{ $w.failurePolicy }} {{ with $w.clientConfig.service }}{{ .namespace }} {{ .name }}{{ end }}{{ "\n" }}{{ end }}{{ end }}' |
        while read -r name index policy space service; do
            [ "$policy" = Fail ] && [ -n "$service" ] || continue
            # A failed request does not show that the webhook has no backend.
            at=$(kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s -n "$space" get endpoints "$service" -o 'jsonpath={.subsets[*].addresses[*].ip}' --ignore-not-found) || continue
            [ -n "$at" ] || echo "$kind/$name/$index"
        done
    done
}

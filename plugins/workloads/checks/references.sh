# references: the settings of each failing pod, joined with the objects that they refer to, as lines "- Spec POD KEY=DETAILS".
# Environment values, arguments and annotations never reach awk, and only the fields that it selects leave the node.
references() {
  # shellcheck disable=SC2016
  tree='{{ define "tree" }}{{ if eq (printf "%.2s" (printf "%T" .)) "ma" "[]" }}{{ range $key, $below := . }}
      {{- if not (eq (print $key) "args" "value" "httpHeaders" "exec" "volumeAttributes" "options") }}{{ printf ">%q\n" (print $key) }}
      {{- if eq (print $key) "command" }}{{ template "tree" index $below 0 }}{{ else }}{{ template "tree" $below }}{{ end }}{{ println "<" }}{{ end }}{{ end }}
    {{- else }}{{ printf "=%.120q\n" (print .) }}{{ end }}{{ end }}
  {{- $it := . }}{{ printf "@ %v %v %v\n" .kind (or .metadata.namespace "-") (js .metadata.name) }}
  {{- range $key, $part := . }}{{ if eq $key "spec" }}{{ template "tree" $part }}
    {{- else if not (eq $key "metadata" "status" "parameters" "secrets") }}{{ printf ">%q\n" $key }}{{ template "tree" $part }}{{ println "<" }}{{ end }}{{ end }}
  {{- range $key, $value := .metadata.labels }}{{ println "label" $key $value }}{{ end }}
  {{- range $key, $_ := .metadata.annotations }}{{ if eq $key "kubernetes.io/limit-ranger" }}{{ println "is defaulted 1" }}{{ end }}{{ end }}
  {{- with .metadata.generateName }}{{ println "is owner" . }}{{ end }}
  {{- with .status }}{{ println "is phase" .phase }}{{ range $key, $value := .capacity }}{{ println "is" (print "capacity." $key) $value }}{{ end }}
    {{- range $image := .images }}{{ range .names }}{{ println "image" (js .) $image.sizeBytes }}{{ end }}{{ end }}
    {{- range .conditions }}{{ if and (eq .type "Ready") (eq .status "True") }}{{ println "is ready 1" }}{{ end }}{{ end }}{{ end }}'
  set --
  for kind in nodes pods persistentvolumes persistentvolumeclaims serviceaccounts limitranges; do set -- "$@" "/api/v1/$kind"; done
  for kind in storage.k8s.io/v1/storageclasses node.k8s.io/v1/runtimeclasses rbac.authorization.k8s.io/v1/rolebindings; do set -- "$@" "/apis/$kind"; done
  each "go-template=$tree" "$@" | awk '
    function get(o, path) { return (o, path) in value ? value[o, path] : "" }
    function has(o, path) { return (o, path) in exists }
    # " PATH=VALUE" of the fields below prefix whose paths match.
    function fields(o, prefix, wanted,   i, path, text) {
      for (i = 1; i <= count[o] && length(text) < 300; i++) {
        path = substr(paths[o, i], length(prefix) + 1)
        if (substr(paths[o, i], 1, length(prefix)) != prefix || path !~ wanted) continue
        gsub(/\.[0-9]+|DuringSchedulingIgnoredDuringExecution|\.nodeSelectorTerms|\.matchExpressions/, "", path)
        text = text " " path "=" value[o, paths[o, i]]
      }
      return text
    }
    function say(key, text) { sub(/^ /, "", text); if (text != "") print "- Spec", name[pod], key "=" text }
    function quantity(text,   unit) {
      unit = text; sub(/^[0-9.]+/, "", unit)
      return unit == "m" ? text / 1000 : unit == "" ? text + 0 : text * (unit ~ /i$/ ? 1024 : 1000) ^ index("KMGTPE", toupper(substr(unit, 1, 1)))
    }
    function requested(o, resource,   i, sum) {
      for (i = 0; has(o, "containers." i); i++) sum += quantity(get(o, "containers." i ".resources.requests." resource))
      return sum
    }
    function holds(o) { return kind[o] == "Pod" && o != pod && has(o, "nodeName") && get(o, "phase") ~ /Running|Pending/ }
    # Another pod with this text among the matching fields.
    function holder(wanted, text, anywhere,   o) {
      for (o = 1; o <= last; o++) if (holds(o) && (anywhere || space[o] == space[pod]) && index(fields(o, "", wanted) " ", text)) return o
    }
    function label(key, wanted, source,   list, i) {
      for (i = split(wanted, list, ","); i > 0; i--) if ((key, list[i]) in labeled) return
      if (!("nodes" in cut) && (wanted != "" || !(key in labeled))) say("label", key (wanted == "" ? "" : "=" wanted) " " source)
    }
    function affinity(o, terms, source,   i, rule, wanted) {
      for (i = 0; !has(o, terms ".1") && has(o, rule = terms ".0.matchExpressions." i); i++) {
        wanted = fields(o, rule ".", "^values"); gsub(/ values=/, ",", wanted)
        if (get(o, rule ".operator") ~ /^(In|Exists)$/) label(get(o, rule ".key"), substr(wanted, 2), source)
      }
    }
    function room(resource, text,   o, most, top, need) {
      if ("nodes" in cut) return
      need = requested(pod, resource) + quantity(get(pod, "overhead." resource))
      if (need < quantity(text)) need = quantity(text)
      for (o = 1; o <= last; o++) {
        if (kind[o] == "Node" && quantity(get(o, "capacity." resource)) > quantity(most)) most = get(o, "capacity." resource)
        if (holds(o) && requested(o, resource) > requested(top, resource)) top = o
      }
      text = resource " " text (has(pod, "overhead." resource) ? " + overhead " get(pod, "overhead." resource) " (RuntimeClass " get(pod, "runtimeClassName") ")" : "")
      if (get(pod, "defaulted") && space[pod] in limits) text = text " (LimitRange " limits[space[pod]] ")"
      if (need > quantity(most)) say("oversized", text " capacity=" (most == "" ? 0 : most))
      else if (top && !("pods" in cut)) say("crowded", text " holder=" name[top] fields(top, "", "^priorityClassName|requests." resource))
    }
    function placement(   i, path, key, class, o, text, seen) {
      class = id["RuntimeClass", get(pod, "runtimeClassName")]
      for (i = 1; i <= count[pod]; i++) {
        key = path = paths[pod, i]; text = value[pod, path]
        if (sub(/^nodeSelector\./, "", key)) label(key, text, "nodeSelector" (has(class, "scheduling." path) ? " (RuntimeClass " name[class] ")" : ""))
        else if (path ~ /topologyKey$/ && path !~ /preferred/) label(text, "", "topologyKey")
        else if (sub(/^(.*resources\.requests|overhead)\./, "", key)) { if (!seen[key]++) room(key, path ~ /^overhead/ ? 0 : text) }
        else if (path ~ /hostPort$/ && (o = holder("hostPort$", "=" text " ", 1))) say("hostPort", text " holder=" name[o])
      }
      affinity(pod, "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms", "nodeAffinity")
      say("nodeSelector", fields(pod, "nodeSelector.", ".") fields(pod, "affinity.", "^nodeAffinity.required.*Expressions"))
      say("podAffinity", fields(pod, "affinity.podAffinity.", "^required"))
      say("podAntiAffinity", fields(pod, "affinity.podAntiAffinity.", "^required"))
      say("topologySpreadConstraints", fields(pod, "topologySpreadConstraints.0.", "^[^l]"))
      if (o = holder("podAntiAffinity.required", "=")) say("repelled", name[o] fields(o, "affinity.", "^podAntiAffinity.required"))
    }
    # Why a volume does not fit a claim: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding
    function mismatch(claim, volume,   text, i, path) {
      if (has(volume, "claimRef")) text = "," fields(volume, "", "^claimRef.name") " phase=" get(volume, "phase")
      for (i = 1; i <= count[claim]; i++) {
        path = paths[claim, i]
        if (path == "resources.requests.storage" && quantity(get(volume, "capacity.storage")) < quantity(value[claim, path])) text = text ", capacity " get(volume, "capacity.storage") " < " value[claim, path]
        if (path ~ /^accessModes/ && !index(fields(volume, "", "^accessModes") " ", "=" value[claim, path] " ")) text = text ", accessModes " get(volume, "accessModes.0") " != " value[claim, path]
        if (path ~ /^selector.matchLabels/ && get(volume, "label" substr(path, 21)) != value[claim, path]) text = text ", " path " != " value[claim, path]
      }
      for (i = split("storageClassName volumeMode", equal); i > 0; i--)
        if (get(volume, equal[i]) != get(claim, equal[i])) text = text ", " equal[i] " \"" get(volume, equal[i]) "\" != \"" get(claim, equal[i]) "\""
      return substr(text, 3)
    }
    function unbound(claim,   o, best, class, wanted) {
      wanted = get(claim, "volumeName"); class = id["StorageClass", get(claim, "storageClassName")]
      for (o = 1; o <= last; o++)
        if (kind[o] == "PersistentVolume" && (wanted == "" ? get(o, "phase") != "Bound" : name[o] == wanted) && (!best || length(mismatch(claim, o)) < length(mismatch(claim, best)))) best = o
      # A volume that was not read may fit better, unless the claim names this one.
      if ("persistentvolumes" in cut && !(best && wanted != "")) return
      if (best && mismatch(claim, best) != "") say("mismatch", name[claim] " " name[best] " " mismatch(claim, best))
      else if (!best && class) say("unprovisioned", name[claim] " " name[class] fields(class, "", "^(provisioner|allowedTopologies)") fields(claim, "", "^(volumeName|dataSource\\.)"))
      else if (!best && !("storageclasses" in cut))
        say("classless", name[claim] " storageClassName=" get(claim, "storageClassName") fields(claim, "", "^volumeName"))
      return best
    }
    function volumes(   i, at, claim, volume, o) {
      for (i = 0; has(pod, at = "volumes." i); i++) {
        mounted[get(pod, at ".name")] = fields(pod, at ".", "^[a-zA-Z]+\\.")
        if (!(claim = id["PersistentVolumeClaim", space[pod] "/" get(pod, at ".persistentVolumeClaim.claimName")])) continue
        volume = get(claim, "phase") == "Bound" ? id["PersistentVolume", get(claim, "volumeName")] : unbound(claim)
        if (o = holder("claimName$", "=" get(pod, at ".persistentVolumeClaim.claimName") " ")) say("claim", name[claim] " holder=" name[o])
        if (!volume) continue
        affinity(volume, "nodeAffinity.required.nodeSelectorTerms", "PersistentVolume " name[volume] " nodeAffinity")
        say("volume", name[volume] fields(volume, "", "^(local|hostPath|nfs|csi.driver|volumeMode|nodeAffinity.*values)"))
      }
    }
    # Imported images have no digest, so this compares sizes, between nodes of one architecture.
    function variants(image,   here, o) {
      here = id["Node", get(pod, "nodeName")]
      for (o = 1; o <= last && (here, image) in size; o++)
        if ((o, image) in size && (size[o, image] - size[here, image]) ^ 2 > 65536 ^ 2 && get(o, "label.kubernetes.io/arch") == get(here, "label.kubernetes.io/arch"))
          return image " " name[here] " " name[o]
    }
    function container(at,   i, part, user, text) {
      user = fields(pod, "securityContext.", "^(runAs|fsGroup)") fields(pod, at "securityContext.", "^runAs")
      for (i = 0; has(pod, part = at "volumeMounts." i); i++) if ((text = get(pod, part ".name")) !~ /^kube-api-access/)
        say("mountPath", get(pod, part ".mountPath") " volume=" text mounted[text] fields(pod, part ".", "^(subPath|readOnly|mountProp)") user)
      for (i = 0; has(pod, part = at "env." i); i++) say("env", get(pod, part ".name") fields(pod, part ".valueFrom.", "."))
      for (i = split("readiness liveness startup", probes); i > 0; i--) say(probes[i] "Probe", fields(pod, at probes[i] "Probe.", "^[^s]"))
      for (i = split("workingDir securityContext.readOnlyRootFilesystem", named); i > 0; i--) say(named[i], get(pod, at named[i]))
      if (has(pod, at "command")) say("command", get(pod, at "command") " image=" get(pod, at "image"))
      say("variants", variants(get(pod, at "image")))
      say("envFrom", fields(pod, at "envFrom.", "name$"))
      say("image", get(pod, at "image") fields(pod, at, "^imagePullPolicy") fields(pod, "", "^imagePullSecrets"))
      say("securityContext", user fields(pod, at "securityContext.", "^(capabilities|privileged|allowPriv)"))
      say("limits.memory", get(pod, at "resources.limits.memory"))
      say("limits.ephemeral-storage", get(pod, at "resources.limits.ephemeral-storage"))
      if (has(pod, at "lifecycle.postStart")) say("lifecycle.postStart", get(pod, at "name"))
    }
    function identity(   account, o, text) {
      account = id["ServiceAccount", space[pod] "/" get(pod, "serviceAccountName")]
      o = has(pod, "automountServiceAccountToken") ? pod : account
      if (get(o, "automountServiceAccountToken") == "false") say("automountServiceAccountToken", "false (" kind[o] " " name[o] ")")
      for (o = 1; o <= last; o++) if (kind[o] == "RoleBinding" && space[o] == space[pod] && length(text) < 200)
        text = text "; RoleBinding " name[o] fields(o, "", "^(roleRef.(kind|name)|subjects.*name)")
      if (space[pod] != "kube-system") say("serviceAccountName", get(pod, "serviceAccountName") text)
      else if (get(pod, "serviceAccountName") == "default") say("defaultAccount", "default")
    }
    $1 == "@" { kind[++last] = $2; space[last] = $3; id[$2, name[last] = ($3 == "-" ? "" : $3 "/") $4] = last; if ($2 == "LimitRange") limits[$3] = $4 }
    $1 == "@cut" { cut[$2] }
    $1 == "image" { size[last, $2] = $3 }
    $1 == "is" { value[last, $2] = $3 }
    $1 == "label" { value[last, "label." $2] = $3; if (kind[last] == "Node") labeled[$2] = labeled[$2, $3] = 1 }
    /^>/ { depth++; stack[depth] = (depth > 1 ? stack[depth - 1] "." : "") substr($0, 3, length($0) - 3); exists[last, stack[depth]] = 1 }
    /^</ { depth-- }
    /^=/ {
      leaf = substr($0, 3, length($0) - 3); sub(/[ ?].*/, "", leaf)   # what follows could be arguments or a token
      value[last, paths[last, ++count[last]] = stack[depth]] = stack[depth] ~ /(defaultMode|\.mode)$/ ? sprintf("%04o", leaf) : leaf
    }
    END {
      for (pod = 1; pod <= last && shown < 30; pod++) {
        if (kind[pod] != "Pod" || get(pod, "ready") || get(pod, "phase") == "Succeeded" || get(pod, "label.tier") == "control-plane") continue
        if (get(pod, "owner") != "" && owners[space[pod], get(pod, "owner")]++) continue
        shown++; volumes()
        if (!has(pod, "nodeName")) { placement(); continue }
        for (n = 0; has(pod, "initContainers." n); n++) container("initContainers." n ".")
        for (n = 0; has(pod, "containers." n); n++) container("containers." n ".")
        identity()
        for (n = 0; has(pod, "hostAliases." n); n++) say("hostAliases", get(pod, "hostAliases." n ".ip") fields(pod, "hostAliases." n ".", "^hostnames"))
        if (get(pod, "restartPolicy") == "Always" && !fields(pod, "containers.", "(liveness|startup)Probe")) say("restartPolicy", "Always")
        if (fields(pod, "", "^(dns|hostNetwork)") != " dnsPolicy=ClusterFirst") say("network", fields(pod, "", "^(dns|hostNetwork)"))
        for (n = 1; n <= count[pod]; n++) if ((leaf = paths[pod, n]) ~ /(localhostProfile|sysctls.*name|^(runtimeClassName|subdomain|activeDeadlineSeconds))$/) say(leaf, value[pod, leaf])
      }
    }'
}

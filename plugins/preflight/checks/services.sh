[ -z "$ROOT" ] || na recorded-node
{use:kubelet-flags}
{use:api-reachable}
{use:changed-files}
units=$(systemctl show \
  -p Id,Type,ActiveState,LoadState,UnitFileState,WantedBy,RequiredBy,TriggeredBy,Requires,ExecStart,ExecStartPre,EnvironmentFiles,FragmentPath,DropInPaths,MainPID,Restart,User,Group,SupplementaryGroups,WorkingDirectory,LimitNOFILE \
  {unit.kubelet} {unit.runtime} crio cri-docker etcd haproxy keepalived ssh sshd \
  $(systemctl list-units --type service,timer,path --state active --plain --no-legend |
    awk '/^[a-z]/ && !/@|^(dbus|systemd-([fjlnpu]|rem)|netplan|cloud-|run-)/ { print $1 }')) || exit
bridge_sockets=$(ip -o -4 address | awk '
  $2 ~ /^(cni0|cbr0|kube-bridge|flannel|cilium_|vxlan\.calico|tunl0)/ { sub(/\/.*/, "", $4); print $4 }' |
  while read -r address; do
    grep -q 1 /proc/sys/net/ipv4/ip_nonlocal_bind || ss -Hlnptu src "$address"
  done 2>/dev/null)
# systemd does not start a unit without these. It creates a log file, but not its directory.
required_paths() { # UNIT-FILE DROP-IN...
  cat /dev/null "$@" 2>/dev/null | awk -F= '
    { key = match($1, /^(Condition|Assert)/) ? substr($1, 1, RLENGTH) : $1 }
    # An empty value resets a list.
    $2 == "" || /^(Standard|RootDirectory)/ { delete paths[key] }
    /^Standard(Output|Error)=/ && sub(/^(file|append|truncate):/, "", $2) { sub(/\/[^\/]*$/, "", $2) }
    $1 ~ /^((Condition|Assert)(PathExists|PathIsDirectory|File.*|DirectoryNotEmpty)|Read(Write|Only)Paths|RootDirectory|Standard(Output|Error))$/ &&
        $2 ~ /^\/[A-Za-z0-9_.\/-]*$/ {
      paths[key] = paths[key] " " $2
    }
    END { for (key in paths) print paths[key] }'
}
# Daemons create their own directories and PID files in /run. Another file there needs a command or rule that names it.
is_volatile() {
  case $1 in
  /tmp/?* | /dev/shm/?*) return 0 ;;
  /run/*/* | *.pid) return 1 ;;
  /run/*) [ -f "$1" ] || return 1 ;;
  *) return 1 ;;
  esac
  ! grep -rhsIF -e "$1" /etc/tmpfiles.d /usr/lib/tmpfiles.d /etc/systemd/system /usr/lib/systemd/system /etc/rc.local \
    /usr/local/bin /usr/local/sbin | grep -qvE '^(Condition|Assert|EnvironmentFile)'
}
# Any account can own the program of a unit.
interpreter() { theirs "${1%/*}" head -c 200 "$1" | sed -n '1s|^#! *\(/[A-Za-z0-9_./-]*\).*|\1|p'; }
is_replaced() { case $(readlink "/proc/$2/exe") in *' (deleted)') echo "changed $1 (/proc/$2/exe)" ;; esac }
# A process keeps a deleted library. An update leaves another file with the same soname, or replaces the binary too.
lost_libraries() { # UNIT PID
  sed -n 's|^[^/]*\(/[A-Za-z0-9_./+-]*\.so\.[0-9][0-9]*\)[0-9.]* (deleted)$|\1|p' "/proc/$2/maps" | sort -u |
    while read -r library; do
      [ -e "/proc/$2/root$library" ] || [ -e "$library" ] || [ -n "$(is_replaced "$@")" ] ||
        ! grep -qF -e "${library##*/}" "/proc/$2/exe" || echo "cannot-start $library ($1)"
    done
}
# It also keeps the groups that its user had at the start.
lost_groups() { # UNIT PID USER
  saved=$(id -G -- "$3") && awk -v saved=" $saved " -v unit="$1" -v user="$3" '
    $1 == "Groups:" {
      for (i = 2; i <= NF; i++)
        if (!index(saved, " " $i " ")) print "lost-configuration /etc/group:", user, "GID", $i, "(" unit ")"
    }' "/proc/$2/status"
}
unit_row() {
  case $1 in
  binary) case $4 in
    /tmp/* | /dev/shm/*) echo "not-enabled $2 ($4)" ;;
    /*)
      for path in "$4" $(interpreter "$4" 2>/dev/null); do [ -x "$path" ] || echo "cannot-start $path ($2)"; done
      ;;
    esac ;;
  required)
    if is_volatile "$4"; then
      echo "not-enabled $2 ($4)"
    else
      case $4 in /*) [ -e "$4" ] || echo "cannot-start $4 ($2)" ;; esac
    fi
    ;;
  unit) [ "$(systemctl show -p LoadState --value -- "$4")" = loaded ] || echo "cannot-start $4 ($2)" ;;
  user) getent passwd "$4" >/dev/null || echo "cannot-start User=$4 ($2)" ;;
  libraries) lost_libraries "$2" "$3" 2>/dev/null ;;
  groups) lost_groups "$2" "$3" "$4" 2>/dev/null ;;
  # Other daemons may raise their own limit.
  limit)
    awk -v unit="$2" -v saved="$4" '
      /^Max open files/ && $5 > saved + 0 {
        print (unit ~ /^containerd/ ? "pending-setting" : "changed"), "LimitNOFILE=" saved, "(" unit ")"
      }' "/proc/$3/limits"
    ;;
  conditions) for path in $(
    shift 3
    required_paths "$@"
  ); do unit_row required "$2" "$3" "$path"; done ;;
  drop-ins) for file in "/etc/systemd/system/$2.d"/*.conf; do
    case "$ROW " in *" $file "*) ;; *) ! grep -qs '^[A-Z].*=' "$file" || echo "pending-setting $file (drop-in)" ;; esac
  done ;;
  # A package update is routine.
  # A binary that was replaced by hand loses its file capabilities, which a service without root may need.
  process) case $(readlink "/proc/$3/exe") in /opt/* | /usr/local/*) is_replaced "$2" "$3" ;; esac ;;
  # The first pod creates the pod bridge, long after the service has tried to bind its address.
  sockets)
    printf '%s\n' "$bridge_sockets" |
      awk -v unit="$2" -v owner="pid=$3," 'index($0, owner) { print "not-enabled", unit, "(cannot bind " $5 ")"; exit }'
    ;;
  loaded) [ -e "$4" ] || echo "lost-configuration $4 ($2)" ;;
  # A generator, such as the one for rc.local, enables its units at every boot.
  not-enabled) ls /run/systemd/generator*/*.wants/"$2" >/dev/null 2>&1 || echo "$ROW" ;;
  file) case $4 in /run/systemd/system/*) echo "changed $4 ($2)" ;; *) changed "$2" "$3" 2 "$4" ;; esac ;;
  *) echo "$ROW" ;;
  esac
}
rows unit_row "$(printf '%s\n\n' "$units" | awk -F= -v kubelet={unit.kubelet} -v runtime={unit.runtime} '
  function each(kind, words,    n, word, i) {
    n = split(words, word, " ")
    for (i = 1; i <= n; i++) print kind, p["Id"], p["MainPID"], word[i]
  }
  NF { p[$1] = $2; split($0, word, "[= ]") }
  /^ExecStart.*ignore_errors=no/ {
    p["binaries"] = p["binaries"] " " word[4]
    if (word[4] ~ /\/((ba|da)?sh|python[0-9.]*|perl)$/ && word[8] ~ /^\/[A-Za-z0-9_.\/-]+$/)
      p["inputs"] = p["inputs"] " " word[8]
    for (i = 8; i in word; i++)
      if (word[i] ~ /^\/(etc|opt|usr|home|root|srv|tmp)\/[A-Za-z0-9_.\/-]+\.(sh|py|jar|conf|cfg|ya?ml|toml|pem|crt)$/ &&
          word[i] !~ /bootstrap/ && /^ExecStart=/ && !/sh -e?c | run /)
        p["inputs"] = p["inputs"] " " word[i]
  }
  /^EnvironmentFiles/ {
    p["files"] = p["files"] " " word[2]
    if (/ignore_errors=no/) p["required"] = p["required"] " " word[2]
  }
  NF { next }
  p["ActiveState"] == "active" && !done[p["Id"]]++ {
    state = p["LoadState"] == "loaded" ? p["UnitFileState"] : p["LoadState"]
    if (state ~ /masked|runtime|transient|not-found|bad|error/ ||
        (state == "disabled" && p["Type"] != "dbus" &&
        (p["WantedBy"] p["RequiredBy"] p["TriggeredBy"]) !~ /\.s(ervice|ocket)/))
      print "not-enabled", p["Id"], "(" state ")"
    # A unit counts as enabled even if the target that wants it does not exist.
    if (state == "enabled" && p["Type"] != "dbus" && p["FragmentPath"] ~ /^\/etc\// &&
        (p["WantedBy"] p["RequiredBy"] p["TriggeredBy"]) == "")
      print "not-enabled", p["Id"], "(WantedBy)"
    print "drop-ins", p["Id"], p["DropInPaths"]
    each("binary", p["binaries"]); each("required", p["required"] " " p["WorkingDirectory"])
    # A unit that has finished may have used up the file of its condition.
    if (p["MainPID"] > 0) print "conditions", p["Id"], p["MainPID"], p["FragmentPath"], p["DropInPaths"]
    if (p["User"] ~ /^[a-z_]/) each("user", p["User"])
    if ((p["FragmentPath"] ~ /^\/etc\// && p["MainPID"] > 0) || index(p["Id"], kubelet) == 1 ||
        index(p["Id"], runtime) == 1 ||
        p["Id"] ~ /^(kubelet|containerd|cri|etcd|haproxy|keepalived|nginx|k[03]s|rke2)/) {
      gsub(/"[^ ]*"/, "", p["Requires"]); each("unit", p["Requires"])
      each("loaded", p["FragmentPath"] " " p["DropInPaths"])
      each("required", p["inputs"])
      if (p["User"] != "") each("process", "-")
      if (p["User"] ~ /^[a-z_]/ && (p["Group"] == "" || p["Group"] == p["User"]) && p["SupplementaryGroups"] == "" &&
          p["User"] != "root")
        each("groups", p["User"])
      each("libraries", "-")
      if (p["Restart"] == "no") each("sockets", "-")
      if (p["LimitNOFILE"] + 0) each("limit", p["LimitNOFILE"])
      each("file", p["FragmentPath"] " " p["DropInPaths"] p["files"])
    }
  }
  { split("", p) }')"
case $(systemctl get-default) in
rescue.* | emergency.*) echo 'not-enabled multi-user.target (systemctl get-default)' ;;
esac
{use:pending-changes}

# An edited kubeconfig must name a server that responds.
input_row() {
  echo "$ROW"
  # shellcheck disable=SC2221,SC2222 # the placeholders are different paths
  case $2 in
  {path.kubelet-kubeconfig} | {path.scheduler-kubeconfig} | {path.controller-manager-kubeconfig})
    setting server server: "$2"
    ;;
  *) false ;;
  esac || return 0
  is_reachable "${server#https://}" || echo "cannot-start $server ($2)"
}
if pids containerd; then
  for pid in $PIDS; do
    changed containerd "$pid" 2 {path.runtime-config} /etc/containerd/conf.d/* \
      /etc/systemd/system/containerd.service.d/*
    [ -e {path.runtime-config} ] || changed containerd "$pid" 2 /etc/containerd
    is_replaced containerd "$pid"
    data=$(sed -n 's/^root *= *.\(\/.*\).$/\1/p' {path.runtime-config} 2>/dev/null)
    [ -z "$data" ] || [ -d "$data/io.containerd.metadata.v1.bolt" ] ||
      echo "cannot-start $data (containerd root, {path.runtime-config})"
    # The CRI plugin reads these files when it loads.
    sed -n 's/^ *base_runtime_spec *= *.\(\/[A-Za-z0-9_.\/-]*\).*/\1/p' {path.runtime-config} 2>/dev/null |
      while read -r path; do [ -e "$path" ] || echo "cannot-start $path (containerd)"; done
  done
fi
if pids kubelet; then
  for pid in $PIDS; do
    changed kubelet "$pid" 2 {path.kubelet-config} /etc/systemd/system/kubelet.service.d/*
    # The kubelet writes this file itself while it joins.
    rows input_row "$(changed kubelet "$pid" 20 {path.kubelet-kubeconfig})"
    is_replaced kubelet "$pid"
    # systemd reads its own configuration at boot, and passes DefaultEnvironment to every service.
    for name in $(grep -hs '^DefaultEnvironment=' /etc/systemd/system.conf /etc/systemd/system.conf.d/*.conf |
      grep -oiE '[a-z]+_proxy=[^" ]' | cut -d = -f 1); do
      grep -qz "^$name=" "/proc/$pid/environ" || echo "pending-setting $name (systemd DefaultEnvironment)"
    done
    # shellcheck disable=SC3013 # dash and BusyBox have -ef
    if binary=$(readlink -e "/proc/$pid/exe") && [ -e {path.kubelet-program} ] &&
      [ ! "$binary" -ef {path.kubelet-program} ]; then
      echo "other-binary $binary"
    fi
    arguments "$pid"
    ! flag config-dir || changed kubelet "$pid" 2 "$v"/*.conf
    for name in config kubeconfig client-ca-file tls-cert-file image-credential-provider-config; do
      flag "$name" && [ -n "$v" ] && [ ! -e "$v" ] && echo "cannot-start $v (kubelet)"
    done
    if flag image-credential-provider-bin-dir && providers=$v && flag image-credential-provider-config; then
      # The variables of a provider also have names, but are indented further.
      show "$v" | tr -d "\"'" | awk '
        match($0, /name: [a-z][a-z0-9.-]*$/) && !/#/ && (!column || RSTART == column) { column = RSTART; print $NF }' |
        while read -r name; do [ -x "$providers/$name" ] || echo "cannot-start $providers/$name (kubelet)"; done
    fi
    # The kubelet exits if a policy differs from its checkpoint.
    for manager in cpu memory; do
      setting policy "${manager}ManagerPolicy:" {path.kubelet-config} && ! flag "$manager-manager-policy" &&
        [ -f {path.kubelet}/${manager}_manager_state ] || continue
      grep -qF -e "\"$policy\"" {path.kubelet}/${manager}_manager_state ||
        echo "cannot-start {path.kubelet}/${manager}_manager_state (${manager}ManagerPolicy)"
    done
    running=$all
    for file in {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet; do
      [ -n "$(changed kubelet "$pid" 2 "$file")" ] && words "$file" || continue
      printf '%s' "$all" | sed -n 's/^\([A-Z_]*=\)*\(--[^$]*\)$/\2/p' | while read -r word; do
        case $running in *"$NL$word$NL"*) ;; *) printf 'pending-setting %s (%s)\n' "$word" "$file" ;; esac
      done
    done
    # With --version, the kubelet only parses its flags.
    words {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet
    for name in $(printf '%s' "$all" | sed -n 's/^\([A-Z_]*=\)*\(--[a-z0-9_-]*\).*/\2/p'); do
      case $running in *"$NL$name"[="$NL"]*) continue ;; esac
      case $(timeout 5 kubelet "$name=1" --version 2>&1) in
      *'unknown flag'*) echo "cannot-start $name (kubelet)" ;;
      esac
    done
  done
fi
# Control plane components read most files only at startup. Certificates are reloaded, and have their own checks.
for process in /proc/[0-9]*; do
  read -r name <"$process/comm" || continue
  case $name in kube-apiserver | kube-scheduler) ;; kube-controller) name=kube-controller-manager ;; *) continue ;; esac
  host_network "$process" || continue
  set -f
  # shellcheck disable=SC2046 # one path per word
  set -- $(sed -n 's/^ *- --[a-z-]*\(config\|config-file\|policy-file\|auth-file\)=\(\/[^ ]*\)$/\2/p' \
    "{path.manifests}/$name.yaml")
  set +f
  rows input_row "$(changed "$name" "${process##*/}" 2 "$@")"
  show "$@" | sed -n 's|^apiVersion: *\([a-z]*\)[a-z0-9.]*/|config-version \1-|p'
done 2>/dev/null
# A container keeps a deleted hostPath until it restarts. The kubelet replaces the files of its own volumes.
cat /proc/[0-9]*/mountinfo 2>/dev/null | awk '
  sub(/\/\/deleted$/, "", $4) && $4 ~ /^\/(etc|opt|srv|data|mnt|var\/(lib|local))\// &&
      $4 !~ /\/(pods|sandboxes|containers)\// && !seen[$4]++ {
    print $4
  }' |
  while read -r path; do [ -e "$path" ] || printf 'cannot-start %s (hostPath)\n' "$path"; done
# CoreDNS keeps its old configuration after a failed reload.
podlog kube-system 'coredns-*' coredns 200 | awk '
  /previous$/ { exit }
  /Restart failed/ { failed = 1 }
  /Reloading complete/ { failed = 0 }
  END { if (failed) print "cannot-start Corefile (CoreDNS)" }'
# Most emptyDir volumes are caches. These files mark a database.
find {path.kubelet}/pods/*/volumes/kubernetes.io~empty-dir -maxdepth 3 \
  \( -name '*.db' -o -name '*.sqlite*' -o -name PG_VERSION -o -name ibdata1 -o -name WiredTiger \
  -o -name dump.rdb -o -name 'appendonly*' -o -name wal \) \
  \( \( -name dump.rdb -o -name 'appendonly*' \) -printf 'redis %H\n' -o -printf 'database %H\n' \) 2>/dev/null |
  awk -F'[ /]' '!seen[$0]++ { print $1, $(NF - 2) }'
# The node sees the root file system of a container without its volumes. containerd deletes the VOLUME of an image too.
for bundle in /run/containerd/*.task/k8s.io/* /run/k3s/containerd/*.task/k8s.io/*; do
  data=$(cd "$bundle/rootfs" 2>/dev/null &&
    find var data bitnami "{path.runtime-data}/io.containerd.grpc.v1.cri/containers/${bundle##*/}/volumes" \
      -xdev -maxdepth 5 \( -name PG_VERSION -o -name ibdata1 -o -name WiredTiger \) -newer ../config.json \
      -printf %f -quit 2>/dev/null)
  [ -z "$data" ] ||
    sed -n 's/.*"io.kubernetes.cri.sandbox-name":"\([a-z0-9.-]*\)".*/layer-data \1 ('"$data"')\n/p' \
      "$bundle/config.json"
done
# New pods use the CNI configuration that sorts first. libcni records the network of each existing pod.
first=$(printf '%s\n' {path.cni-config}/* | LC_ALL=C sort | grep -E '\.(conf|conflist|json)$' | head -n 1)
[ -z "$first" ] || printf '%s\n' /run/containerd/*.task/k8s.io/* /var/lib/cni/results/*-eth0 | awk -v file="$first" '
  FILENAME == file { gsub(/[ \t]/, ""); text = text $0; next }
  { sub(/.*\//, ""); live[$0]; n = split($0, word, "-") }
  n > 2 && word[n - 1] in live { sub(/-[0-9a-f]+-eth0$/, ""); if (!index(text, "\"name\":\"" $0 "\"")) network = $0 }
  END {
    if (network != "" && text !~ /multus/) print "lost-configuration", file, "(CNI network " network ")"
  }' "$first" -
echo 'done'

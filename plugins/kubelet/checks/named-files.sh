{use:kubelet-flags}

c=$ROOT{path.kubelet-config}
[ -e "$c" ] || na no-configuration
words "$ROOT"{path.kubelet-flags} "$ROOT"/etc/default/kubelet "$ROOT"/etc/sysconfig/kubelet
look() {
  p=${2#unix://}
  case $p in /*) ;; *) return ;; esac
  if [ -S "$ROOT$p" ]; then
    echo "$1 socket $p"
  elif [ -e "$ROOT$p" ]; then
    echo "$1 present $p"
  elif [ -d "$ROOT${p%/*}" ] && [ ! -x "$ROOT${p%/*}" ]; then
    echo "$1 hidden $p"
  else
    echo "$1 missing $p"
  fi
}
flag resolv-conf || setting v resolvConf: "$c"
look resolvConf "$v"
flag client-ca-file || setting v clientCAFile: "$c"
look clientCAFile "$v"
flag container-runtime-endpoint || setting v containerRuntimeEndpoint: "$c"
look containerRuntimeEndpoint "$v"
true

f=$ROOT{path.cni-config}/calico-kubeconfig
[ -e "$f" ] || na no-calico
old=$(find "$f" -mmin +1440 2>/dev/null) || exit 0
if [ -n "$old" ]; then echo 'calico-kubeconfig older'; else echo 'calico-kubeconfig fresh'; fi

section layout
for f in {path.manifests}/kube-apiserver.yaml {path.apiserver-cert} {path.admin-kubeconfig}; do
  if [ -e "$ROOT$f" ]; then echo "present $f"; else echo "absent $f"; fi
done
m="$ROOT{path.manifests}/kube-apiserver.yaml"
show "$m"
section named-files
seen=$NL
{use:flag-paths}
look() {
  file=${ROW#* * * }
  case $seen in *"$NL$file$NL"*) return ;; esac
  file_state "$2" "$3" "$file" || return 0
  seen=$seen$file$NL
  echo "$STATE $file"
}
rows look "$(flag_paths "$m")"
:

{use:compare-mounts}
# Wherever the next start of etcd can take its settings from. A recovery keeps a stopped manifest in gordian-stopped.
set --
for file in "$ROOT"{path.manifests}/* "$ROOT"{path.kubernetes}/gordian-stopped/*; do
  ! grep -qsE "(component|name)\"?: *[\"']?etcd([\"', ]|\$)" "$file" || set -- "$@" "$file"
done
for file in {path.etcd-settings} /etc/etcd/etcd.conf /etc/default/etcd /etc/systemd/system/etcd.service \
  /etc/systemd/system/etcd.service.d/*.conf; do
  [ ! -f "$ROOT$file" ] || set -- "$@" "$ROOT$file"
done
# shellcheck disable=SC2013 # paths without blanks
for file in $(sed -n 's|^[^#]*config.file[= ]["]*\(/[A-Za-z0-9_./-]*\).*|\1|Ip' /dev/null "$@"); do
  [ ! -f "$ROOT$file" ] || set -- "$@" "$ROOT$file"
done
reads "$@"
settings=$(awk '
  { sub(/(^|[ \t])#.*/, ""); gsub(/["\047]/, ""); line = tolower($0) }
  # The value of a variable in a manifest is on the next line.
  variable && line !~ /value: *(false|0)/ { print "forced", FILENAME }
  { variable = line ~ /name: etcd_force_new_cluster/ }
  !variable && line ~ /force.new.cluster/ && line !~ /cluster[=:] *((false|0)([], ]|$)|$)/ { print "forced", FILENAME }
  match(line, /(data.dir|wal.dir)[=: ]+\//) || match(line, /^ +path: \//) {
    path = substr($0, RSTART + RLENGTH - 1); sub(/[^A-Za-z0-9_.\/-].*/, "", path); print "directory", path
  }' /dev/null "$@") || exit
directories=$(printf '%s\n' "$settings" | sed -n 's/^directory //p')
directories=${directories:-{path.etcd-data}}
printf '%s\n' "$settings" | grep '^forced ' | sort -u
for directory in $directories; do [ ! -d "$ROOT$directory/member/wal" ] || echo "data $directory"; done
{
  # An encrypted disk is often mounted by hand or on demand.
  awk '!/^[ \t]*#/ && $4 ~ /noauto/ { print "saved", $2, $3 }' "$ROOT/etc/fstab"
  sed -n 's/^Where=/saved /p' "$ROOT"/etc/systemd/system/*.mount
  for point in $(awk '$2 ~ /^\// && !/^[ \t]*#/ { print $2 }' "$ROOT/etc/fstab"); do
    [ ! -h "$point" ] || echo "saved $(readlink -m "$point")"
  done
  for directory in $directories; do
    directory=$(readlink -m "$directory/member")
    echo "needed $directory"
    # The source of a bind mount may itself be an empty mount point.
    awk -v path="$directory" '
      !/^[ \t]*#/ && $4 ~ /bind/ {
        sub(/\/$/, "", $2)
        if (index(path, $2 "/") == 1) print "needed", $1
      }' "$ROOT/etc/fstab"
  done
} 2>/dev/null | compare_mounts "$ROOT/proc/self/mountinfo"
echo 'done'

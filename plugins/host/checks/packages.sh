w='kubelet kubeadm kubectl kubernetes-cni cri-tools containerd containerd.io runc cri-o docker.io docker-ce'
section packages
if [ -r "$ROOT/var/lib/dpkg/status" ]; then
  echo 'packages dpkg'
  awk -v w=" $w " '
    /^Package: / {n = $2; s = ""}
    /^Status: / {s = $2 " " $3 " " $4}
    /^Version: / && index(w, " " n " ") && s != "" {print "package", n, $2, s}' "$ROOT/var/lib/dpkg/status"
elif have rpm; then
  echo 'packages rpm'
  q=rpm
  have setpriv && privileged && q='unprivileged rpm'
  $q -q --qf 'package %{NAME} %{VERSION}-%{RELEASE} install ok installed\n' $w 2>/dev/null |
    grep '^package [a-z.-]* [0-9]'
  awk '/^exclude *=/ {print "package-excluded", FILENAME}' "$ROOT"/etc/yum.repos.d/kube*.repo 2>/dev/null
else
  na no-package-manager
fi
section upgrades
upgraded() { s=$(date -d "$1 $2" +%s 2>/dev/null) && stamp at "$s" && echo "upgraded $3 $at $4 $5"; }
rows upgraded "$(awk -v w=" $w " '
  $3 == "upgrade" {
    n = $4
    sub(/:.*/, "", n)
    if (index(w, " " n " ")) { said[++k] = $1 " " $2 " " n " " $5 " " $6; at[k] = NR }
  }
  END { for (i = k > 12 ? k - 11 : 1; i <= k; i++) if (at[i] > NR - 4000) print said[i] }' \
  "$ROOT/var/log/dpkg.log" 2>/dev/null)"
section rpm-upgrades
# dnf logs the new version as "Upgrade:", then the old one as "Upgraded:". Both are NAME-[EPOCH:]VERSION-RELEASE.ARCH.
[ ! -r "$ROOT/var/log/dnf.rpm.log" ] || rows upgraded "$(awk -v w=" $w " '
  $3 ~ /^(Up|Down)graded?:$/ && match($4, /-[^-]+-[^-]+$/) && index(w, " " (n = substr($4, 1, RSTART - 1)) " ") {
    version = substr($4, RSTART + 1); sub(/^[0-9]+:/, "", version); sub(/\.[^.]+$/, "", version); sub(/T/, " ", $1)
    if ($3 ~ /e:/) latest[n] = version; else if (n in latest) said[++k] = $1 " " n " " version " " latest[n]
  }
  END { for (i = k > 12 ? k - 11 : 1; i <= k; i++) print said[i] }' "$ROOT/var/log/dnf.rpm.log")"
section needed
# After a failed mount, the kubelet removes the mount point, but not the directory of its plugin.
[ -e "$ROOT/sbin/mount.nfs" ] || for plugin in "$ROOT{path.kubelet}"/pods/*/volumes/kubernetes.io~nfs; do
  [ -d "$plugin" ] || continue
  for each in "$plugin"/*; do [ -d "$each" ] && continue 2; done
  echo 'missing mount.nfs, which the NFS volume of a pod needs'
  for each in apt-get dnf zypper; do [ -e "$ROOT/usr/bin/$each" ] && echo "installer $each" && break; done
  break
done
section automatic
grep -q '^APT::Periodic::Unattended-Upgrade "1"' "$ROOT"/etc/apt/apt.conf.d/* 2>/dev/null &&
  grep -q -E '^ *"[^"]*(pkgs\.k8s\.io|apt\.kubernetes\.io|isv:kubernetes|origin=Kubernetes|origin=\*)' \
    "$ROOT"/etc/apt/apt.conf.d/* 2>/dev/null && echo 'automatic-upgrades unattended-upgrades'
[ -e "$ROOT/etc/systemd/system/timers.target.wants/dnf-automatic.timer" ] &&
  grep -q -E '^apply_updates *= *(yes|true)' "$ROOT/etc/dnf/automatic.conf" 2>/dev/null &&
  echo 'automatic-upgrades dnf-automatic'
:

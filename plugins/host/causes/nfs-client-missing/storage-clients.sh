for each in "$ROOT"/sbin/mount.nfs "$ROOT"/usr/sbin/mount.nfs; do [ ! -e "$each" ] || exit 0; done
# After a failed mount, the kubelet removes the mount point, but not the directory of its plugin.
for plugin in "$ROOT{path.kubelet}"/pods/*/volumes/kubernetes.io~nfs; do
  [ -d "$plugin" ] || continue
  for each in "$plugin"/*; do [ -d "$each" ] && continue 2; done
  echo 'missing mount.nfs, which the NFS volume of a pod needs'
  for each in apt-get dnf zypper; do [ ! -e "$ROOT/usr/bin/$each" ] || { echo "packages $each"; break; }; done
  break
done

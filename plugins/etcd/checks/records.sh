{use:etcd-records}
{use:flag-paths}
# shellcheck disable=SC2034 # path_on_node reads it
FLAG_PATHS=$(flag_paths "$ROOT{path.manifests}/etcd.yaml")
path_on_node d --data-dir || setting d --data-dir= "$ROOT{path.manifests}/etcd.yaml" ||
  setting d ETCD_DATA_DIR= "$ROOT{path.etcd-settings}"
d=${d:-{path.etcd-data}}
gt_trusted "$d/member" || na untrusted-data-directory
find_members "$ROOT$d/member"
for each in $(echo "$members" | tr , ' '); do echo "member $each"; done
echo "membership $membership"

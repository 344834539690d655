# etcd_pair NAME MEMBER VERSION: made by kubeadm in the folder $new, then put in place.
etcd_pair() {
    pairs={path.etcd-pki}
    mkdir -p "$new/etcd" && cp -p $pairs/ca.crt $pairs/ca.key "$new/etcd/"
    address=$(sed -n 's#^ *- --advertise-client-urls=https://\[\{0,1\}\([^],]*\).*#\1#p' {path.manifests}/etcd.yaml | sed 's/:[0-9]*$//' | head -n 1)
    api=$(kubeadm config print init-defaults | sed -n 's/^apiVersion: *\(kubeadm.*\)/\1/p' | head -n 1)
    printf 'apiVersion: %s\nkind: InitConfiguration\nlocalAPIEndpoint: { advertiseAddress: "%s" }\nnodeRegistration: { name: "%s" }\n---\n' "$api" "$address" "$2" >"$new/config"
    printf 'apiVersion: %s\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: "%s"\n' "$api" "$3" "$new" >>"$new/config"
    # Keep the extra SANs. If the certificate is gone, the member's other one is the best record of them.
    for old in "$pairs/$1.crt" "$pairs/server.crt" "$pairs/peer.crt"; do [ ! -s "$old" ] || break; done
    command -v openssl >/dev/null || { echo 'install openssl: it is needed to read the SANs of the old certificate'; return 1; }
    sans=$(openssl x509 -in "$old" -noout -text | sed -n '/Subject Alternative Name/{n;p;}' | tr , '\n' | sed -n 's/^ *DNS:\(.*\)/"\1"/p; s/^ *IP Address:\(.*\)/"\1"/p' | paste -s -d , -)
    printf 'etcd: { local: { %sCertSANs: [%s] } }\n' "$1" "$sans" >>"$new/config"
    kubeadm init phase certs "etcd-$1" --config "$new/config"
    mv "$new/etcd/$1.crt" "$pairs/$1.crt"
    mv "$new/etcd/$1.key" "$pairs/$1.key"
}

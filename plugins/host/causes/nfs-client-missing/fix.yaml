fixes:
  install-nfs-client:
    causes: [nfs-client-missing]
    if: host.package-installer exists
    title: Install the NFS client
    effect: The package comes from the repositories that the node already uses, and starts rpcbind on port 111. Nothing is removed.
    risk: low
    actions:
      # Removing it would break the volumes that have been mounted since.
      - text: Install the NFS client package and the packages that it depends on with {host.package-installer}.
        irreversible: true
        seconds: 300
        run: |
          case {host.package-installer} in
          apt-get)
            # needrestart would restart the runtime and the kubelet.
            export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
            add() { apt-get install -y --no-install-recommends --no-remove nfs-common; }
            add || { apt-get update && add; } ;;
          dnf) dnf install -y nfs-utils ;;
          *) zypper --non-interactive install nfs-client ;;
          esac
    verify:
      says: the kubelet has mounted an NFS volume
      command: grep -qF '/volumes/kubernetes.io~nfs/' /proc/1/mounts
      stable: 5
      within: 180

listed() { systemctl list-units "$@" --state active --plain --no-legend | awk '{ print $1 }'; }
for each in $(listed --type swap) $(listed 'systemd-zram-setup@*.service' zramswap.service); do
  case $(systemctl show "$each" -p FragmentPath,SourcePath | tr '\n' ' ') in
  *fstab* | *'FragmentPath= '*) ;;
  *) printf '%s ' "$each" ;;
  esac
done

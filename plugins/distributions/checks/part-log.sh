# part SERVICE NAME FILES: what the part NAME has said in the present run of the service that holds it. k0s signs each line with the
# name; k3s and kubelite do not, and there a line is known by the source file that wrote it.
part() {
  have journalctl || na no-journal
  recall run systemctl show "$1" -p InvocationID --value && [ -n "$run" ] || na no-such-unit
  journalctl --utc -q --no-pager -o short-iso-precise --since -10min -n 3000 "_SYSTEMD_INVOCATION_ID=$run" |
    grep -E -e " component=$2( |\$)" -e "\]: [IWEF][0-9]{4} [0-9:.]+ +[0-9]+ ($3)\.go:" | tail -n 400
}

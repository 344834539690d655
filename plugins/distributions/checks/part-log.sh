# part SERVICE NAME FILES: log of component NAME for the current run of its service. k0s tags each line with the name;
# k3s and kubelite do not, so their lines are matched by source file.
part() {
  have journalctl || na no-journal
  recall run systemctl show "$1" -p InvocationID --value && [ -n "$run" ] || na no-such-unit
  journalctl --utc -q --no-pager -o short-iso-precise --since -10min -n 3000 "_SYSTEMD_INVOCATION_ID=$run" |
    grep -E -e " component=$2( |\$)" -e "\]: [IWEF][0-9]{4} [0-9:.]+ +[0-9]+ ($3)\.go:" | tail -n 400
}

# The three seconds before the kubelet was last stopped, excluding units started for Kubernetes itself or for
# a user login.
journalctl -b --no-pager -o short-iso-precise _PID=1 -n 200 | awk '
  /Start(ing|ed) (kubelet|containerd|crio|docker|user[@-])/ { next }
  {
    line[++n] = $0
    day[n] = substr($1, 1, 10)
    at[n] = substr($1, 12, 2) * 3600 + substr($1, 15, 2) * 60 + substr($1, 18, 2)
  }
  /Stopping kubelet/ { last = n }
  END { for (i = 1; i <= last; i++) if (day[i] == day[last] && at[last] - at[i] <= 3) print line[i] }'

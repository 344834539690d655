{use:api-is-up}
for a in $(sed -n 's#^ *server: *"\{0,1\}https://\([^"/]*\).*#\1#p' {path.kubernetes}/*.conf | sort -u); do
  curl -s -o /dev/null --max-time 5 --noproxy '*' --cacert {path.ca-cert} "https://$a/livez" || {
    echo "$a: no response, or certificate name mismatch"
    exit 1
  }
done

# Prints the file $real with only the values that are known to be settings.
# The secret filter runs later. It needs a key or a known format, which comments, variables and arguments lack.
show_settings() {
  case $real in
  */haproxy/* | */keepalived/* | */haproxy*.cfg | */keepalived*.conf) format=directives ;;
  *.env | */default/kubelet | */sysconfig/kubelet) format=environment ;; # the secret filter has an allowlist for these
  */systemd/*) format=unit ;;
  *.toml | */crio/*.conf | */containers/*.conf) format=toml ;;
  *) format=other ;;
  esac
  show "$ROOT$real" | awk -v format="$format" '
    function one_of(word, list) { return index(" " list " ", " " word " ") }
    function is_setting(word) {
      return word ~ /^([{}]|-?[0-9][0-9]?[0-9]?[0-9]?[0-9]?(ms|[smhd])?|[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+(\/[0-9]+)?|[]A-Za-z0-9.*:[-]*:[0-9]+)$/ ||
        one_of(word, words)
    }
    # HAProxy and keepalived: a line ends at the first word that is not a name, a number, an address or a known keyword.
    function directive(   line, i) {
      match($0, /^[ \t]*/)
      line = substr($0, 1, RLENGTH)
      if (one_of($1, scripts) && $2 ~ /^"?\/[A-Za-z0-9_.\/-]+"?$/) return line $1 " " $2 (NF > 2 ? " withheld" : "")
      if (one_of($1, named) && $2 ~ /^[A-Za-z0-9_.-]+$/) { names[$2]; line = line $1 " " $2; i = 3 }
      else if (one_of($1, plain) || $1 in names || ($1 ~ /[{}.:]/ && is_setting($1))) { line = line $1; i = 2 }
      else return line (one_of($1, opaque " " scripts) ? $1 " " : "") "withheld"
      for (; i <= NF; i++) { if (is_setting($i)) line = line " " $i; else return line " withheld" }
      return line
    }
    function is_shown_variable(name, value) {
      if (format == "unit")
        return name ~ /^([A-Z][A-Za-z0-9]*[a-z][A-Za-z0-9]*|DNS|DNSSEC|DHCP|NTP)$/ && name != "Description"
      if (value ~ /^[ \t]*(true|false)?[ \t]*$/) return 1
      return format == "toml" && name ~ /[a-z]/ && $0 ~ /^[ \t]*[A-Za-z0-9_-]+ +=/ && table !~ /header|auth|env/
    }
    BEGIN {
      assignment = "^[ \t]*(- )?((export|declare|typeset|readonly|local|set|env)( +-[a-z]+)* +)?[A-Za-z_][A-Za-z0-9_-]*[ \t]*="
      named = "frontend backend listen server default_backend use_backend resolvers vrrp_instance vrrp_script " \
        "interface user group"
      scripts = "script notify notify_master notify_backup notify_fault notify_stop misc_path"
      plain = "global defaults daemon mode bind balance option timeout retries maxconn nbthread default-server " \
        "http-check tcp-check log global_defs state priority virtual_router_id advert_int interval weight fall rise " \
        "nopreempt preempt_delay unicast_src_ip unicast_peer virtual_ipaddress track_script authentication auth_type " \
        "enable_script_security virtual_server real_server"
      opaque = "acl http-request http-response tcp-request stats userlist setenv cookie auth_pass router_id include"
      words = "tcp http roundrobin leastconn source first check check-ssl ssl verify none required backup disabled " \
        "inter downinter fall rise weight maxconn port send-proxy send-proxy-v2 connect client server queue tunnel " \
        "httpchk tcplog httplog tcp-check ssl-hello-chk redispatch dontlognull expect status send meth uri GET " \
        "/healthz /livez /readyz global MASTER BACKUP PASS AH dev"
    }
    NR == 1 || /^\[not read: / || !NF { print; next }
    quote != "" { if (index($0, quote)) quote = ""; print "withheld"; next }
    {
      continues = /\\$/
      if (match($0, /(^|[ \t])(#|\/\/)|^[ \t]*[;!]/))
        $0 = substr($0, 1, RSTART + RLENGTH - 1) " withheld" (continues ? " \\" : "")
      if (/^[ \t]*\[/) table = tolower($0)
      if (is_hidden) print "withheld"
      else if (/^[ \t]*(#|\/\/|[;!])/) print
      else if (format == "directives") { print directive(); is_hidden = 1 }
      else if (format != "environment" && match($0, assignment)) {
        start = substr($0, 1, RLENGTH); value = substr($0, RLENGTH + 1); name = start
        gsub(/^[ \t]*|[ \t]*=$/, "", name)
        is_hidden = !is_shown_variable(name, value)
        print is_hidden ? start "withheld" : $0
        # A quoted value can span lines.
        first = substr(value, 1, 1)
        if (is_hidden && (first == "\"" || first == "\047") && !index(substr(value, 2), first)) quote = first
      } else print
      is_hidden = is_hidden && continues && quote == ""
    }'
}

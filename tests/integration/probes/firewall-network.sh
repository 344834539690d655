# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Sourced by tst_firewallfix, in new network and mount namespaces. The node has the pods a and b, and its site has a
# worker and a stranger. Nothing listens, so a path is open if its connection is refused.
[ $$ = 1 ] || exit
mount -t tmpfs none /run
mkdir /run/netns
ip link set lo up
sysctl -qw net.ipv4.ip_forward=1
[ ! -d /etc/ufw ] || {
    cp -a /etc/ufw /run/ufw
    mount --bind /run/ufw /etc/ufw
}
attach() {
    ip netns add "$1"
    ip link add "$2" up type veth peer eth0 netns "$1"
    ip -n "$1" link set eth0 up
}
attach site eth0
ip address add 10.77.77.11/24 dev eth0
for last in 21 99; do ip -n site address add 10.77.77.$last/24 dev eth0; done
ip -n site route add default via 10.77.77.11
pod() {
    attach "$1" "veth$1"
    ip address add 10.244.0.1 dev "veth$1"
    ip route add "$2" dev "veth$1"
    ip -n "$1" address add "$2" dev eth0
    ip -n "$1" route add default via 10.244.0.1 dev eth0 onlink
}
pod a 10.244.0.5
pod b 10.244.0.6
try() {
    ! ip netns exec "$2" curl -v --noproxy '*' --connect-timeout 1 --interface "$3" "http://$4/" 2>&1 |
        grep -q refused || echo "$1"
}
paths() {
    {
        for port in 2379 6443 8080 10250; do
            try "worker>$port" site 10.77.77.21 10.77.77.11:$port &
            try "stranger>$port" site 10.77.77.99 10.77.77.11:$port &
            try "a>$port" a 10.244.0.5 10.77.77.11:$port &
        done
        try 'a>b' a 10.244.0.5 10.244.0.6:80 &
        try 'b>a' b 10.244.0.6 10.244.0.5:80 &
        try 'a>stranger' a 10.244.0.5 10.77.77.99:80 &
        try 'stranger>a' site 10.77.77.99 10.244.0.5:80 &
        try 'worker>a' site 10.77.77.21 10.244.0.5:80 &
        wait
    } | LC_ALL=C sort
}
rules() {
    iptables -S
    nft -s list table inet host 2>/dev/null
    grep -hs '^-A' /etc/ufw/user.rules
}
section() { echo "=== section $1"; }
have() { command -v "$1" >/dev/null; }
recall() {
    name=$1
    shift
    eval "$name=\$(\"\$@\")"
}
export KEEP=/run/fixes/1/backup
mkdir -p $KEEP

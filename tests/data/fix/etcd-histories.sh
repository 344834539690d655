# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# The data of a first member: alone, after a second has joined, and after that one was removed. Each with
# and without raft snapshots. A tenant has stored a member record, or the WAL of another cluster.
export ETCDCTL_API=3
member() {
    etcd --name "$1" --data-dir "$1" --listen-peer-urls "http://$2:2380" --listen-client-urls "http://$2:2379" \
        --initial-advertise-peer-urls "http://$2:2380" --advertise-client-urls "http://$2:2379" \
        --initial-cluster "$3" --initial-cluster-state "$4" --snapshot-count "$count" &
    servers="$servers $!"
}
keep() {
    for i in 1 2 3 4 5 6 7 8; do until etcdctl put /registry/configmaps/a/b <forged; do sleep 0.2; done; done
    etcdctl defrag --command-timeout 60s # commits the database
    cp -a cp1 "$1-$count"
}
echo '{"id":2,"peerURLs":["https://127.0.0.1:8123"],"name":"x"}' >forged
for count in 100000 5; do
    rm -rf cp1 cp2
    servers=
    member cp1 127.0.0.1 cp1=http://127.0.0.1:2380 new
    keep alone
    etcdctl member add cp2 --peer-urls http://127.0.0.2:2380
    member cp2 127.0.0.2 cp1=http://127.0.0.1:2380,cp2=http://127.0.0.2:2380 existing
    keep grown
    until etcdctl member remove "$(etcdctl member list | awk -F , '/cp2/ { print $1 }')"; do sleep 1; done
    keep shrunk
    kill $servers
    wait
    head -c 8192 "shrunk-$count"/member/wal/0*.wal >forged
done

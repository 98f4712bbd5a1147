# shellcheck shell=bash
# The part of ./run vm in which node2 is a laptop. Its eth0 stands for a mobile link, and cable0 leads into node1's LAN.

lan_server=192.168.1.2
lan_laptop=192.168.1.3

sends_to() { on "$1" "wg show wg0 endpoints" | grep -qF "$2:"; } # node, address
announces() { [[ $(member "$1" "$2" "any(.endpoints[]; startswith(\"$3:\"))") == true ]]; } # node, member, address
is_on_cable() { sends_to node1 "$lan_laptop" && sends_to node3 "$lan_laptop" && sends_to node2 "$lan_server"; }
is_on_mobile() { sends_to node1 "$(address node2)" && sends_to node3 "$(address node2)" && sends_to node2 "$(address node1)"; }

streamed() { on "$1" "stat -c %s /run/stream"; } # node
has_streamed_more() { (($(streamed "$1") > $2)); } # node, bytes
check_streams() {
    local node
    for node in node1 node3; do
        check "the connection from $node carries data" within 120 has_streamed_more "$node" "$(streamed "$node")"
    done
}

# For 10 s. The counters go by address, since a packet may leave by one interface with the source of the other.
count_paths() {
    feed node2 nft -f - <<TEXT
table inet watch {
  counter mobile {}
  counter cable {}
  chain arriving {
    type filter hook input priority 0; policy accept;
    udp dport 51820 iifname "cable0" ip daddr $lan_laptop counter name cable accept
    udp dport 51820 counter name mobile
  }
  chain leaving {
    type filter hook output priority 0; policy accept;
    udp sport 51820 oifname "cable0" ip saddr $lan_laptop counter name cable accept
    udp sport 51820 counter name mobile
  }
}
TEXT
    sleep 10
}

part_cable() {
    local node mobile
    mobile=$(address node2)
    # A strict check of sources would drop what arrives by the old path, and so do the agent's work.
    apply_network_settings node2 2
    on node2 "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
        ip addr add $mobile/32 dev eth0; ip addr del $mobile/24 dev eth0; ip route add 198.18.0.1 dev eth0
        ip route flush exact 0/0; ip route add default dev eth0 metric 700"
    check "node2 gets a second interface" on node2 "ip link add cable0 link eth0 up type macvlan"
    ! is_virtual node2 || on node2 "tc qdisc add dev eth0 root netem delay 60ms"
    on node1 "ip addr add $lan_server/24 dev eth0"
    on node3 "ip route add $lan_laptop dev eth0"
    check "node2 learns of node1's LAN" within "$settle_seconds" announces node2 node1 "$lan_server"
    for node in node1 node3; do
        on "$node" ": >/run/stream; nohup timeout 900 sh -c 'while echo data; do sleep 0.04; done | ssh -tt node2.weft cat' \
            >/run/stream 2>/dev/null & echo \$! >/run/stream.pid"
    done
    check_streams
    check "the tunnels use the mobile link" is_on_mobile

    on node2 "ip addr add $lan_laptop/24 dev cable0; ip route add default dev cable0 metric 100"
    stopwatch
    check "they move to the cable" within 120 is_on_cable
    figure "until then" "$(elapsed)" s ""
    check "node2 has tried the path, and had an answer" within 120 on node2 "journalctl -u $unit | grep 'path.tried.*answered=true'"
    count_paths
    figure "then by the cable" "$(counted node2 cable)" bytes ">= 10000"
    figure "and by the mobile link" "$(counted node2 mobile)" bytes "= 0"

    drop_outside node1 "ip daddr $lan_server"
    on node2 "ip link delete cable0"
    stopwatch
    check "without the cable they return" within 120 is_on_mobile
    figure "until then" "$(elapsed)" s ""
    check_streams

    on node1 "kill \$(cat /run/stream.pid); nft delete table inet lab; ip addr del $lan_server/24 dev eth0"
    on node3 "kill \$(cat /run/stream.pid); ip route del $lan_laptop"
    ! is_virtual node2 || on node2 "tc qdisc del dev eth0 root"
    on node2 "nft delete table inet watch; echo 0 >/proc/sys/net/ipv4/conf/all/arp_ignore
        ip addr add $mobile/24 dev eth0; ip addr del $mobile/32 dev eth0; ip route del 198.18.0.1
        ip route flush exact 0/0; ip route add default via 198.18.0.1"
    apply_network_settings node2 "$(usual_rp_filter 2)"
    await_whole
}

# shellcheck shell=bash
# The part of ./run vm about routes, guests and exits. Behind node2 is a namespace with a plain host, which also stands in for
# the internet; a namespace on node3 is the guest.

plain_host=192.168.77.20
far_host=203.0.113.9

answers() { on "$1" "${3:-} ping -n -q -c 1 -W 2 $2" >/dev/null 2>&1; } # node, address, prefix of the command
is_silent() { on "$1" "! ping -n -q -c 2 -W 2 $2" >/dev/null 2>&1; }

add_guest() { on node1 "weft guest add phone --via node2 --output -" >"$work/phone.conf"; }

part_beyond() {
    on node2 "ip netns add lan; ip link add lan0 type veth peer name eth0 netns lan
        ip addr add 192.168.77.2/24 dev lan0; ip link set lan0 up; ip route add 203.0.113.0/24 via $plain_host
        ip -n lan addr add $plain_host/24 dev eth0; ip -n lan addr add $far_host/32 dev eth0; ip -n lan link set eth0 up"
    check "node2 offers its network and an exit" on node2 "weft route add 192.168.77.0/24 && weft exit offer"
    check "node1 approves both" within "$settle_seconds" on node1 "weft route approve node2 192.168.77.0/24 && weft exit approve node2"
    check "node1 reaches the host behind node2" within "$settle_seconds" answers node1 "$plain_host"
    router_throughput

    # A starved gateway may miss the command's 20 s, which then adds nothing.
    check "node1 adds a guest" within "$settle_seconds" add_guest
    feed node3 "cat >/run/phone.conf" <"$work/phone.conf"
    # The interface keeps its socket in the namespace in which it was made.
    on node3 "ip netns add phone; ip link add phone0 type wireguard; wg-quick strip /run/phone.conf 2>/dev/null | wg setconf phone0 /dev/stdin
        ip link set phone0 netns phone; ip -n phone addr add \$(sed -n 's/^Address = \([^,]*\).*/\1/p' /run/phone.conf) dev phone0
        ip -n phone link set phone0 up; ip -n phone route add default dev phone0"
    check "the guest reaches a member" within "$settle_seconds" answers node3 "$(member node1 node1 .meshIp4)" "ip netns exec phone"
    check "the guest reaches the host behind node2" within "$settle_seconds" answers node3 "$plain_host" "ip netns exec phone"

    check "node3 uses the exit" within "$settle_seconds" on node3 "weft exit use node2"
    check "node3 reaches the internet through it" within "$settle_seconds" answers node3 "$far_host"
    check "and still reaches node1" within "$settle_seconds" reaches node3 node1
    on node3 "systemctl stop weft@weft; ip link delete wg0"
    check "without agent and interface, no route leads out" on node3 "ip route get $far_host 2>&1 | grep -i denied"
    on node3 "systemctl start weft@weft"
    check "after a start, the exit works again" within "$settle_seconds" answers node3 "$far_host"
    check "node3 gives it up" on node3 "weft exit off"

    on node1 "weft guest remove phone; weft route remove node2 192.168.77.0/24; weft exit remove node2" >/dev/null
    on node2 "weft route remove 192.168.77.0/24; weft exit remove" >/dev/null
    check "the route is gone" within "$settle_seconds" is_silent node1 "$plain_host"
    on node2 "ip netns delete lan"
    on node3 "ip netns delete phone; rm /run/phone.conf"
    await_whole
}

# Beside the same router set up by hand: a second tunnel, forwarding and masquerading. Both meet the agent's tables, which
# only ever look at the interfaces of the mesh.
router_throughput() {
    local run
    hand_made_tunnel 10.99.0.2/32,192.168.78.20/32
    on node1 "ip route add 192.168.78.20/32 dev hand0"
    on node2 "ip -n lan addr add 192.168.78.20/32 dev eth0; ip route add 192.168.78.20/32 dev lan0 src 192.168.77.2
        echo 1 >/proc/sys/net/ipv4/conf/hand0/forwarding
        nft 'add table ip hand; add chain ip hand out { type nat hook postrouting priority srcnat; }; add rule ip hand out iifname hand0 masquerade'
        ip netns exec lan iperf3 -s -D --pidfile /run/iperf3.pid"
    rm -f "$work/weft" "$work/hand"
    for run in 1 2 3 4 5; do
        megabits "$plain_host" >>"$work/weft"
        megabits 192.168.78.20 >>"$work/hand"
    done
    compare_with_hand "$run" "through a router" 0.95
    on node2 "kill \$(tr -d '\0' </run/iperf3.pid); nft delete table ip hand"
    remove_hand_made_tunnel
}

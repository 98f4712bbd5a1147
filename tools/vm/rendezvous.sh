# shellcheck shell=bash
# The part of ./run vm in which node1 and node2 begin afresh, each in a home behind a NAT. The bridge lan0 stands for the internet.

homes=(node1 node2)
dht_bootstrap=198.18.0.200:6881

at_router() { nsenter --net="$work/router-$1.net" "${@:2}"; } # node, command…
outer_address() { echo "198.18.0.$((100 + 10 * $2 + ${1#node}))"; } # node, lease
outer_port() { echo $((41000 + $1)); } # lease: WireGuard's

make_home() { # node
    local home=home${1#node} lan=192.168.10${1#node}
    bridge_of[$1]=$home lan_of[$1]=$lan
    touch "$work/router-$1.net"
    unshare --net="$work/router-$1.net" sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
    at_router "$1" ip -batch - <<TEXT || return
link add wan up type veth peer name $home-wan netns $$
link add lan up type veth peer name $home-lan netns $$
address add $lan.1/24 dev lan
TEXT
    # The address on the home's bridge is only for ssh; no node routes through it.
    ip -batch - <<TEXT
link add $home up address 02:00:00:00:01:0${1#node} type bridge
address add $lan.254/24 dev $home
link set $home-lan master $home up
link set $home-wan master lan0 up
TEXT
}

# The router changes both ports, so the agent has to learn each of them.
give_lease() { # node, lease
    at_router "$1" sh -c "ip -4 address flush dev wan && ip address add $(outer_address "$@")/24 dev wan && nft -f -" <<TEXT
flush ruleset
table ip router {
  chain leaving {
    type nat hook postrouting priority 100; policy accept;
    oifname "wan" udp sport 51820 masquerade to :$(outer_port "$2")
    oifname "wan" udp sport 51821 masquerade to :$((33000 + $2))
    oifname "wan" masquerade
  }
  chain arriving {
    type filter hook prerouting priority 0; policy accept;
    iifname "wan" ct state new drop
  }
}
TEXT
}

check_homes_meet() { # lease, what is timed
    local pair
    check "node2 pings node1 by name" within "$settle_seconds" reaches node2 node1
    figure "$2" "$(elapsed)" s ""
    check "node1 pings node2 by name" within 60 reaches node1 node2
    for pair in node1-node2 node2-node1; do
        figure "${pair/-/ → }: endpoint" "$(on "${pair%-*}" "wg show wg0 endpoints | cut -f 2")" "" \
            "= $(outer_address "${pair#*-}" "$1"):$(outer_port "$1")"
    done
    ! is_virtual node2 || check "node2 uses the kernel's WireGuard" uses_kernel_wireguard node2
}

part_rendezvous() {
    local node
    on node3 "systemctl stop $unit"
    # It ends with the namespaces of this run.
    sleep infinity | /usr/bin/python3 "$here/../../lab/src/test/dht/nodes.py" lan0 >"$work/dht" &
    for node in "${homes[@]}"; do
        power_cut "$node"
        discard "$node" && make_home "$node" && give_lease "$node" 1 || return
    done
    within 120 grep -q ready "$work/dht" && first_boot "${homes[@]}" || return

    stopwatch
    check "node1 founds a network" on node1 "weft init --network homes --rendezvous --bootstrap $dht_bootstrap"
    check "node1 invites node2" invite
    check "node2 joins" join node2
    check_homes_meet 1 "init, invite, join and that ping"

    for node in "${homes[@]}"; do
        on "$node" sync
        power_cut "$node"
    done
    for node in "${homes[@]}"; do check "while both are off, $node's router gets another address" give_lease "$node" 2; done
    stopwatch
    power_on "${homes[@]}"
    await_boot "${homes[@]}" || return
    check_homes_meet 2 "from power-on to that ping"
}

# shellcheck shell=bash
# The parts of ./run vm in which node1 relays between node2 and node3.

settings=/etc/weft/weft.toml

restart_with() { # node, lines that go to the top of its settings, in place of those on relays
    local process
    process=$(main_pid "$1")
    feed "$1" "{ cat; grep -sv -e '^relay *=' -e '^tcpUrl *=' $settings || true; } >/run/lab.toml && cat /run/lab.toml >$settings" <<<"$2"
    on "$1" "chmod a+r $settings && systemctl daemon-reload && systemctl restart $unit"
    within "$settle_seconds" has_another_agent "$1" "$process"
}

drop_outside() { # node, which of the packets that come from outside the mesh
    feed "$1" nft -f - <<TEXT
table inet lab {
  chain arriving {
    type filter hook input priority -10; policy accept;
    iifname "eth0" $2 drop
  }
}
TEXT
}

count_from_mesh() { # node, rules that use the counters "ciphertext" and "plaintext", before anything rewrites a packet
    feed "$1" nft -f - <<TEXT
table inet watch {
  counter ciphertext {}
  counter plaintext {}
  chain arriving {
    type filter hook prerouting priority -500; policy accept;
    iifname != "wg0" accept
    $2
  }
}
TEXT
}
counted() { on "$1" "nft -j list counter inet watch $2" | jq '.nftables[].counter.bytes // empty'; } # node, counter: bytes

# WireGuard's own traffic shows whether a tunnel is dead, so this sends some.
tunnel_is() { reaches "$1" "$2" && [[ $(member "$1" "$2" ".tunnel | $3") == true ]]; } # node, member, condition of jq
nested='.state == "relayed" and .relayCanRead == false'
direct='.state == "up" and (.overTcp | not)'

transfers() { # node2 sends 10 MB to node3, at this address
    on node3 "iperf3 -s -1 -D" && within 20 on node3 "ss -Hltn sport 5201 | grep -q ." &&
        on node2 "timeout 300 iperf3 -n 10M -c $1" >/dev/null
}

part_relay() {
    local family sender receiver
    check "node1 becomes a relay" restart_with node1 "relay = true"
    drop_outside node2 "ip saddr $(address node3)"
    drop_outside node3 "ip saddr $(address node2)"
    check "node2 reaches node3 by a relay that cannot read" within "$settle_seconds" tunnel_is node2 node3 "$nested"
    check "and node3 reaches node2" within "$settle_seconds" tunnel_is node3 node2 "$nested"

    # WireGuard's data has the type 4.
    count_from_mesh node1 "udp dport >= 61000 @th,64,32 0x04000000 counter name ciphertext accept
        ip daddr $(member node1 node1 .meshIp4) meta l4proto != tcp accept
        ip6 daddr $(member node1 node1 .meshIp6) meta l4proto != tcp accept
        counter name plaintext"
    for family in 4 6; do
        check "10 MB get through over IPv$family" transfers "$(member node2 node3 ".meshIp$family")"
    done
    figure "ciphertext on the relay's interface" "$(counted node1 ciphertext)" bytes ">= 15000000"
    figure "plaintext on it" "$(counted node1 plaintext)" bytes "= 0"

    sender=$(member node1 node2 .meshIp4) receiver=$(member node1 node3 .meshIp4)
    count_from_mesh node3 "ip saddr $sender icmp type echo-request counter name plaintext"
    check "the relay sends pings from node2's address" on node1 \
        "ip addr add $sender/32 dev lo; ping -n -c 3 -W 1 -I $sender $receiver | grep '3 packets transmitted'; sent=\$?
        ip addr del $sender/32 dev lo; exit \$sent"
    figure "of them arrived at node3" "$(counted node3 plaintext)" bytes "= 0"
    check "node2's own ping is answered" within 60 on node2 "ping -n -q -c 1 -W 2 $receiver" # by name it would use IPv6
    figure "and counted in the same way" "$(counted node3 plaintext)" bytes ">= 84"

    on node1 "nft delete table inet watch"
    on node2 "nft delete table inet lab"
    on node3 "nft delete table inet lab; nft delete table inet watch"
    check "the pair returns to its direct path" within "$settle_seconds" tunnel_is node2 node3 "$direct"
    await_whole
}

part_tcp() {
    # As in docs/3-how-to/tcp.md.
    feed node1 "mkdir -p /etc/systemd/system/weft@.service.d && cat >/etc/systemd/system/weft@.service.d/override.conf" <<'TEXT'
[Service]
AmbientCapabilities=CAP_NET_BIND_SERVICE
CapabilityBoundingSet=CAP_NET_BIND_SERVICE
TEXT
    check "node1 offers TCP on port 443" restart_with node1 "relay = true"$'\n'"tcpUrl = \"wss://$(address node1)\""
    check "node3 learns of it" within "$settle_seconds" eval \
        '[[ $(member node3 node1 "any(.services[]; .name == \"weft-tcp\")") == true ]]'
    drop_outside node3 "meta l4proto udp"
    check "without UDP, node3 reaches node1 over TCP" within "$settle_seconds" tunnel_is node3 node1 .overTcp
    check "and node2 through it" within "$settle_seconds" tunnel_is node3 node2 "$nested and .overTcp"
    check "10 MB get through" transfers "$(member node2 node3 .meshIp4)"
    on node3 "nft delete table inet lab"
    check "node3 returns to UDP" within "$settle_seconds" tunnel_is node3 node1 "$direct"
    check "and to its direct path to node2" within "$settle_seconds" tunnel_is node3 node2 "$direct"
    check "node1 no longer offers TCP" restart_with node1 "relay = true"
    await_whole
}

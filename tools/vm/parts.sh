# shellcheck shell=bash
# The parts of ./run vm, in the order in which they run. Those before revoke leave the mesh whole.
# A failed command does not end a part, so whatever provokes a fault is a check too: else the part would pass without the fault.

parts=(mesh rule upgrade restart kill reboot power-cut drift flush apparmor rotate-key taken-port loss pause clock throughput beyond rp-filter networkd relay tcp cable revoke rendezvous)
declare -A about=(
    [mesh]="three machines with the package join: every pair pings"
    [rule]="an access rule closes a port to one member, and is withdrawn"
    [upgrade]="the package is upgraded on one, or with --from on each in turn, over the mesh itself, with pings and ssh sessions open"
    [restart]="the agent of one is restarted"
    [kill]="the agent of one is killed (SIGKILL)"
    [reboot]="one machine reboots"
    [power-cut]="one machine loses its power"
    [drift]="somebody changes the interface"
    [flush]="the firewall is flushed while the agent stands still"
    [apparmor]="wg and wg-quick work beside Weft under an AppArmor profile like Ubuntu's"
    [rotate-key]="one takes another WireGuard key"
    [taken-port]="another WireGuard interface holds the port"
    [loss]="all links lose 5 % and delay by 50 ms"
    [pause]="the agent of one stands still for 60 s (SIGSTOP)"
    [clock]="a clock is set 10 minutes ahead, and back"
    [throughput]="beside a WireGuard interface that is set up by hand, also with the agents stopped"
    [relay]="two that cannot reach each other nest their tunnel in a relay's, which can neither read nor forge"
    [tcp]="one loses UDP, goes on over a WebSocket to port 443, and returns"
    [beyond]="a route, a guest and an exit; throughput through a router beside one that is set up by hand"
    [rp-filter]="a router, an exit, a gateway and an exit's user carry TCP, UDP and DNS with rp_filter 0, 1 and 2"
    [networkd]="the same roles, also over IPv6, while systemd-networkd reloads, reconfigures and restarts"
    [cable]="a laptop's busy tunnels move from its mobile link to a cable, and back"
    [revoke]="one is revoked, and the others drop its tunnel"
    [rendezvous]="two fresh machines behind NATs meet through a DHT, and again after both outer addresses have changed"
)

part_mesh() {
    local node
    stopwatch
    check "node1 founds the network" on node1 "weft init --network lab"
    figure "init, until the agent is ready" "$(elapsed)" s ""
    stopwatch
    for node in node2 node3; do
        check "node1 invites $node" invite
        check "$node joins" join "$node"
    done
    await_whole
    figure "two joins, until every pair pings" "$(elapsed)" s ""
    for node in "${nodes[@]}"; do
        check "$node has a distribution's network settings, with rp_filter $(usual_rp_filter "${node#node}")" has_usual_network_settings "$node"
    done
    for node in $virtual; do
        check "$node uses the kernel's WireGuard" uses_kernel_wireguard "$node"
    done
}
uses_kernel_wireguard() { on "$1" "ip -d link show wg0 | grep -w wireguard && ! pgrep wireguard-go"; } # node
invite() { on node1 "weft invite --valid 1h" >"$work/token"; }
join() { feed "$1" weft join - <"$work/token"; } # node

connects() { on "$1" "timeout 5 bash -c ': </dev/tcp/$2.weft/22'"; } # from, to: its ssh port, over the mesh
is_refused() { on "$1" "! timeout 5 bash -c ': </dev/tcp/$2.weft/22'"; } # not "! connects", which a broken ssh to the node satisfies
apply_rules() { on node1 "echo '$1' >/run/lab.rules && weft rules apply /run/lab.rules"; }

part_rule() {
    check "without rules node3 reaches node2's port 22" within "$settle_seconds" connects node3 node2
    check "node1 signs a rule" apply_rules "allow node1 to node2 port 22"
    check "node3 no longer reaches it" within "$settle_seconds" is_refused node3 node2
    check "node1 still does" within "$settle_seconds" connects node1 node2
    check "node1 withdraws the rule" apply_rules "default allow"
    check "node3 reaches it again" within "$settle_seconds" connects node3 node2
    await_whole
}

part_upgrade() {
    local node by session sessions=(node1-node2 node1-node3 node2-node1) pairs=(node1-node2 node2-node3 node3-node1)
    local upgraded=("${nodes[@]}")
    # The same build once more shows nothing on a second machine, and takes an emulated one minutes.
    if on node2 'mount -o ro /dev/vdb /mnt; ls /mnt/weft_*+next_all.deb' &>/dev/null; then upgraded=(node2); fi
    for session in "${sessions[@]}"; do # each says the time once a second until it is ended
        on "${session%-*}" "nohup ssh -o ServerAliveInterval=5 ${session#*-}.weft 'while sleep 1; do date +%s; done' >/tmp/session-${session#*-} 2>&1 & echo \$! >/tmp/session-${session#*-}.pid"
    done
    start_pings "${pairs[@]}"
    for node in "${upgraded[@]}"; do
        by=node1
        [[ $node != node1 ]] || by=node2
        stopwatch
        check "$by upgrades $node over the mesh" on "$by" \
            "ssh $node.weft 'mount -o ro /dev/vdb /mnt 2>/dev/null; DEBIAN_FRONTEND=noninteractive apt-get -q -y install /mnt/weft_*.deb'"
        figure "$node: time" "$(elapsed)" s ""
        check "$node has the next version" on "$node" "[ \"\$(dpkg-query -W -f '\${Version}' weft)\" = \"\$(dpkg-deb -f /mnt/weft_*.deb Version)\" ]"
        check "its agent is ready" within "$settle_seconds" is_ready "$node"
    done
    await_whole
    none_lost "${pairs[@]}"
    for session in "${sessions[@]}"; do
        check "ssh ${session/-/ → } is still open" on "${session%-*}" "kill -0 \$(cat /tmp/session-${session#*-}.pid) \
            && [ \$(tail -n 1 /tmp/session-${session#*-}) -ge \$((\$(date +%s) - 30)) ] && kill \$(cat /tmp/session-${session#*-}.pid)"
    done
}

part_flush() {
    local pid
    pid=$(main_pid node2)
    check "node1 closes node2 to node3" apply_rules "deny node3 to node2"
    check "node2 has the rule" within "$settle_seconds" on node2 "nft list tables | grep -F weft_wg0.held"
    check "its ruleset is saved and flushed" on node2 "kill -STOP $pid && nft list ruleset >/tmp/saved && nft flush ruleset"
    check "node3 stays out" on node3 "! ping -n -c 3 -W 2 node2.weft"
    check "node1 gets in" reaches node1 node2
    check "the saved ruleset loads" on node2 "nft -f /tmp/saved"
    check "the agent goes on" on node2 "kill -CONT $pid"
    check "node1 opens node2 again" apply_rules "deny node3 to node2 port 1"
    await_whole
}

part_apparmor() {
    # As on Ubuntu since 25.04, wg may use no file outside /etc/wireguard.
    check "the profile is enforced" feed node2 "cat >/etc/apparmor.d/wg && apparmor_parser -r /etc/apparmor.d/wg" <<'PROFILE'
include <tunables/global>
profile wg /usr/bin/wg flags=(attach_disconnected) {
  include <abstractions/base>
  include <abstractions/nameservice>
  capability net_admin,
  capability net_bind_service,
  network netlink raw,
  /usr/bin/wg mr,
  /etc/wireguard/{,**} rw,
}
PROFILE
    check "the agent restarts" on node2 "systemctl restart $unit"
    check "wg lists the mesh" on node2 "wg show | grep 'interface: wg0'"
    check "wg-quick starts and stops another tunnel" on node2 \
        "printf '[Interface]\\nPrivateKey = %s\\n' \$(wg genkey) >/etc/wireguard/other.conf && wg-quick up other && wg-quick down other"
    check "with the folder that version 0.8 made, wg fails" on node2 "mkdir -p /run/wireguard && ! wg show"
    check "an upgrade removes it" on node2 "dpkg-reconfigure weft && wg show | grep 'interface: wg0'"
    await_whole
}

around_node3=(node1-node2 node1-node3 node3-node2) # pings between the others, to node3, and from it

part_restart() {
    start_pings "${around_node3[@]}"
    stopwatch
    check "the unit restarts" on node3 "systemctl restart $unit"
    figure "until the agent is ready" "$(elapsed)" s ""
    await_whole
    none_lost "${around_node3[@]}"
}

part_kill() {
    local process
    process=$(main_pid node3)
    start_pings "${around_node3[@]}"
    stopwatch
    on node3 "kill -9 $process"
    check "it is back by itself" within "$settle_seconds" has_another_agent node3 "$process"
    figure "until the agent is ready" "$(elapsed)" s ""
    await_whole
    none_lost "${around_node3[@]}"
}

who='"\(.id) \(.meshIp4) \(.wireguardKey)"'
comes_back() { # after a reboot or a power cut: with what it had
    local was=$1
    check "it boots" await_boot node3
    check "with its network settings" has_usual_network_settings node3
    check "its agent is ready" within "$settle_seconds" is_ready node3
    await_whole
    figure "until every pair pings" "$(elapsed)" s ""
    check "with the identity, address and key of before" [ "$(member node3 node3 "$who")" = "$was" ]
    none_lost node1-node2
}

part_reboot() {
    local was
    was=$(member node1 node3 "$who")
    start_pings node1-node2
    stopwatch
    on node3 "systemctl reboot" || true
    hang_up node3
    check "node1 sees it go" within 60 sees node1 node3 dead
    comes_back "$was"
}

part_power_cut() {
    local was
    was=$(member node1 node3 "$who")
    start_pings node1-node2
    power_cut node3
    stopwatch
    check "node1 sees it dead" within 60 sees node1 node3 dead
    figure "until then" "$(elapsed)" s "<= 30"
    power_on node3
    stopwatch
    comes_back "$was"
}

repaired() { # what, command that breaks it on node2, command that is true when it is whole
    check "the interface is changed: $1" on node2 "$2"
    stopwatch
    check "$1 is repaired" within 60 on node2 "$3"
    figure "$1: after" "$(elapsed)" s ""
}
runs_of_wg() {
    ask node2 /metrics | grep '^weft_command_seconds_count.*"wg"'
}

part_drift() {
    local runs
    repaired "a peer that was taken away" 'wg set wg0 peer "$(wg show wg0 peers | head -n 1)" remove' '[ "$(wg show wg0 peers | wc -l)" = 2 ]'
    repaired "an address" "ip -4 addr flush dev wg0" "ip -4 addr show dev wg0 | grep -q inet"
    repaired "the interface" "ip link del wg0" '[ "$(wg show wg0 peers | wc -l)" = 2 ]'
    await_whole
    check "the journal tells of drift" on node2 "journalctl --no-pager -o cat -u $unit | grep event=drift"
    is_virtual node2 || return 0
    runs=$(runs_of_wg)
    sleep 10
    check "at rest the agent does not start wg" [ "${runs:-none}" = "$(runs_of_wg)" ]
    # The kernel lists such a peer in several messages.
    repaired "a foreign peer with 2,000 addresses" \
        'wg set wg0 peer "$(wg genkey | wg pubkey)" endpoint "[fd00::1]:9" allowed-ips "$(seq -s , -f "fd00::%g/128" 2000)"' \
        '[ "$(wg show wg0 peers | wc -l)" = 2 ]'
    check "it started wg only to remove that peer" within 10 eval '[ "$(runs_of_wg)" = "${runs% *} $((${runs##* } + 1))" ]'
}

part_rotate_key() {
    local was
    was=$(member node1 node2 .wireguardKey)
    start_pings node1-node2 node3-node1
    check "node2 takes another key" on node2 "weft rotate-key"
    has_another_key() { local now; now=$(member node1 node2 .wireguardKey) && [[ -n $now && $now != "$was" ]]; }
    check "node1 knows it" within 60 has_another_key
    await_whole
    gap node1-node2 10
    none_lost node3-node1
}

part_taken_port() {
    on node3 "weft down; ip link add other0 type wireguard && wg set other0 listen-port 51820 && ip link set other0 up" >/dev/null
    on node3 "systemctl start --no-block $unit"
    says_it() { on node3 "journalctl --no-pager -o cat -u $unit -n 40 | grep 51820 | grep listenPort"; }
    check "it names the port and the setting" within "$settle_seconds" says_it
    check "it is not ready" eval '! is_ready node3'
    on node3 "ip link del other0"
    stopwatch
    check "it is ready once the port is free" within 60 is_ready node3
    figure "after" "$(elapsed)" s ""
    await_whole
}

part_loss() { # each machine delays and loses what it sends: 100 ms there and back, 9.75 % of pings
    local node end falsely=0 sent lost most
    for node in "${nodes[@]}"; do check "$node loses and delays" on "$node" "tc qdisc add dev eth0 root netem delay 50ms loss 5%"; done
    start_pings node1-node2
    end=$((SECONDS + 60))
    while ((SECONDS < end)); do
        [[ $(ask node1 /v1/members | jq -r '[.members[] | select(.status == "dead")] | length') == 0 ]] || falsely=$((falsely + 1))
        sleep 2
    done
    figure "looks at which somebody was shown as dead, within 60 s" "$falsely" "" "= 0"
    read -r sent lost most < <(end_pings node1-node2)
    figure "node1 → node2: pings sent" "$sent" "" ">= 100"
    figure "node1 → node2: pings lost" "$(awk "BEGIN { printf \"%.1f\", 100 * $lost / ($sent + 0.001) }")" % "<= 20"
    for node in "${nodes[@]}"; do on "$node" "tc qdisc del dev eth0 root"; done
    await_whole
}

part_pause() {
    local process
    process=$(main_pid node3)
    start_pings "${around_node3[@]}"
    on node3 "kill -STOP $process"
    check "node1 shows the agent as dead" within 60 sees node1 node3 dead
    sleep 60
    figure "tunnel of node1 to it meanwhile" "$(member node1 node3 .tunnel.state)" "" "= up"
    on node3 "kill -CONT $process" 2>/dev/null || true # the watchdog may have been faster
    stopwatch
    await_whole
    figure "until all are alive again" "$(elapsed)" s ""
    none_lost "${around_node3[@]}"
}

# WireGuard refuses handshakes that are older than the last one, so what was agreed on while ahead is the test of the way back.
part_clock() {
    start_pings node1-node2 node2-node3 node3-node1
    check "node2's clock is set ahead" on node2 "date -s '+10 minutes'"
    sleep 20
    check "node2 takes another key" on node2 "weft rotate-key"
    await_whole
    check "its clock is set back" on node2 "date -s '-10 minutes'"
    sleep 20
    check "it takes another key again" on node2 "weft rotate-key"
    await_whole
    gap node1-node2 10
    gap node2-node3 10
    none_lost node3-node1
}

megabits() { # address: of node2, from node1
    on node1 "iperf3 -J -t 5 -c $1" | jq -r '.end.sum_received.bits_per_second / 1e4 | round / 100'
}
median() { sort -n | sed -n "$((($1 + 1) / 2))p"; }
hand_made_tunnel() { # what node1 sends into it
    local node key1 key2
    for node in node1 node2; do
        on "$node" "umask 077; wg genkey >/run/hand.key; ip link add hand0 type wireguard; wg set hand0 listen-port 51999 private-key /run/hand.key
            ip addr add 10.99.0.${node#node}/24 dev hand0; ip link set hand0 mtu \$(cat /sys/class/net/wg0/mtu) up"
    done
    key1=$(on node1 "wg show hand0 public-key") key2=$(on node2 "wg show hand0 public-key")
    on node1 "wg set hand0 peer $key2 endpoint $(address node2):51999 allowed-ips $1"
    on node2 "wg set hand0 peer $key1 endpoint $(address node1):51999 allowed-ips 10.99.0.1/32"
}
remove_hand_made_tunnel() {
    local node
    for node in node1 node2; do on "$node" "ip link del hand0; rm /run/hand.key"; done
}
compare_with_hand() { # how many runs, of what, the least share
    local weft hand
    weft=$(median "$1" <"$work/weft") hand=$(median "$1" <"$work/hand")
    figure "Weft $2, median of $1" "$weft" Mbit/s ""
    figure "by hand, median of $1" "$hand" Mbit/s ""
    figure "Weft's share of it" "$(awk "BEGIN { printf \"%.2f\", $weft / $hand }")" "" ">= $3"
}

signal_agents() { # signal
    local node
    for node in "${nodes[@]}"; do on "$node" "systemctl kill --kill-who=main --signal=$1 $unit" || return; done
}

part_throughput() {
    local run mesh each
    hand_made_tunnel 10.99.0.2/32
    on node2 "iperf3 -s -D"
    mesh=$(member node1 node2 .meshIp4)
    rm -f "$work/weft" "$work/hand"
    for run in 1 2 3 4 5; do # in turn, so that what else the machine does meets all three
        megabits "$mesh" >>"$work/weft"
        megabits 10.99.0.2 >>"$work/hand"
        check "the agents are stopped" signal_agents STOP # shows what the agents' own work takes from a slow machine's tunnels
        megabits 10.99.0.2 >>"$work/alone"
        signal_agents CONT
        await_whole
    done
    compare_with_hand "$run" "between members" 0.8
    figure "by hand with the agents stopped, median of $run" "$(median "$run" <"$work/alone")" Mbit/s ""
    for each in weft hand alone; do printf '  %s: %s Mbit/s\n' "$each" "$(xargs <"$work/$each")" >&2; done
    on node2 "pkill -x iperf3"
    remove_hand_made_tunnel
}

part_revoke() {
    local node key address
    key=$(on node3 "wg show wg0 public-key")
    check "node1 revokes node3" on node1 "weft revoke node3 --yes"
    for node in node1 node2; do
        address=$(member "$node" "$node" .meshIp4)
        check "$node has one peer left, which is not node3" within "$settle_seconds" on "$node" \
            "[ \$(wg show wg0 peers | wc -l) = 1 ] && ! wg show wg0 peers | grep -F '$key'"
        check "node3's pings to $node get no answer" on node3 "[ -n '$address' ] && ! ping -n -q -c 2 -W 2 $address"
    done
    check "node1 still reaches node2" within "$settle_seconds" reaches node1 node2
}

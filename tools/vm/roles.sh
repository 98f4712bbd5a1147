# shellcheck shell=bash
# The parts of ./run vm in which node2 takes each role in turn, and has to carry TCP, UDP and DNS. Roles are taken one at a time,
# because the rules of one could hide what another lacks.
# shellcheck disable=SC2154 # tools/vm/check and the files beside it set them

roles=(router exit gateway exit_user)
declare -A role_text=([router]="router" [exit]="exit" [gateway]="gateway" [exit_user]="exit's user")
# By IP version. Nothing listens at the absent resolver: only an exit that takes the question answers for it.
declare -A lan_range=([4]=192.168.79.0/24 [6]=fd79::/64) lan_router=([4]=192.168.79.2 [6]=fd79::2) lan_host=([4]=192.168.79.20 [6]=fd79::20)
declare -A internet_host=([4]=198.51.100.9 [6]=2001:db8:ff::9) absent_resolver=([4]=198.51.100.53 [6]=2001:db8:ff::53)
echo_port=7007
known_name=host.example known_address=192.0.2.1
role_seconds=120 # until the agents have acted on a new role or setting
retry_seconds=30 # for a role that has carried before

# ---- the parts -----------------------------------------------------------------------------------

part_rp_filter() {
    local versions=(4) node
    in_each_role with_each_rp_filter
    for node in "${nodes[@]}"; do set_rp_filter "$node" "$(usual_rp_filter "${node#node}")"; done
    await_whole
}

with_each_rp_filter() {
    local mode place
    for mode in 0 2 1; do
        for place in "${places[@]}"; do set_rp_filter "$place" "$mode"; done
        await_role "rp_filter $mode"
        check_traffic "rp_filter $mode"
        check "${role_text[$role]}, rp_filter $mode: all machines still have that setting" all_have_rp_filter "$mode"
    done
}

all_have_rp_filter() { # mode
    local place
    for place in "${places[@]}"; do has_network_settings "$1" at "$place" || return; done
}

part_networkd() {
    local versions=(4 6)
    if ! is_virtual node2; then
        echo "  left out, it asks for a virtual machine" >&2
        return
    fi
    in_each_role with_networkd_at_work start_networkd stop_networkd
    await_whole
}

# The agent stands still meanwhile. Otherwise it would repair the damage, and the gap until then would go unnoticed.
with_networkd_at_work() {
    local action version rules
    await_role "under systemd-networkd"
    check_traffic "under systemd-networkd"
    for action in "networkctl reload" "networkctl reconfigure eth0 lan0" "systemctl restart systemd-networkd"; do
        check "${role_text[$role]}: the agent is paused" on node2 "systemctl kill --kill-who=main --signal=STOP $unit"
        rules=$(routing_rules)
        check "${role_text[$role]}: a foreign routing rule is added" on node2 "ip rule add $foreign_rule"
        # A reload only acts on links whose files have changed.
        check "${role_text[$role]}: $action" on node2 "touch /run/systemd/network/*.network && $action && $await_links"
        check "${role_text[$role]}, $action: a foreign routing rule is gone, and Weft's are all there" \
            within "$retry_seconds" has_routing_rules "$rules"
        for version in "${versions[@]}"; do
            check "${role_text[$role]}, $action, agent paused: TCP over IPv$version" within "$retry_seconds" carries_tcp "$version"
        done
        on node2 "systemctl kill --kill-who=main --signal=CONT $unit"
        check_traffic "$action"
    done
}

foreign_rule="priority 31000 from 192.0.2.7 lookup 77" # its removal shows that systemd-networkd has done its sweep
routing_rules() { on node2 "ip -4 rule && ip -6 rule"; }
has_routing_rules() { diff <(echo "$1") <(routing_rules); }

await_links="/usr/lib/systemd/systemd-networkd-wait-online --timeout=120 -i eth0:routable -i lan0:routable"
networkd_units="systemd-networkd.socket systemd-networkd.service systemd-udevd-kernel.socket systemd-udevd-control.socket \
    systemd-udevd.service dbus.socket dbus.service"
masking_generator=/run/systemd/system-generators/systemd-debug-generator # masks the units that the kernel's command line names

start_networkd() {
    on node2 "mkdir -p /run/systemd/network ${masking_generator%/*}"
    feed node2 "cat >/run/systemd/network/10-eth0.network" <<TEXT
[Match]
Name=eth0
[Network]
Address=$(address node2)/24
Gateway=198.18.0.1
Address=$(address6 node2)/64
Gateway=$(gateway6 node2)
TEXT
    feed node2 "cat >/run/systemd/network/10-lan0.network" <<TEXT
[Match]
Name=lan0
[Network]
Address=${lan_router[4]}/24
Address=${lan_router[6]}/64
TEXT
    check "systemd-networkd takes over node2's links" on node2 "ln -s /dev/null $masking_generator && systemctl daemon-reload \
        && systemctl start $networkd_units && udevadm trigger --action=add --subsystem-match=net && $await_links"
}

stop_networkd() { # it leaves addresses and routes as they are
    on node2 "systemctl stop $networkd_units; rm $masking_generator /run/systemd/network/*.network; systemctl daemon-reload"
}

# ---- traffic -------------------------------------------------------------------------------------

await_role() { # the circumstances
    local version
    stopwatch
    for version in "${versions[@]}"; do within "$role_seconds" carries_tcp "$version" &>/dev/null || break; done
    figure "${role_text[$role]}, $1: waited for the first connection" "$(elapsed)" s ""
}

check_traffic() { # the circumstances
    local version protocol
    for version in "${versions[@]}"; do
        for protocol in TCP UDP DNS; do
            check "${role_text[$role]}, $1: $protocol over IPv$version" within "$retry_seconds" "carries_${protocol,,}" "$version"
        done
    done
}

# Each takes the IP version. The stream is long enough to need packets of full size in both directions.
carries_tcp() {
    at "$client" "seq 20000 | timeout 10 socat -t 10 - TCP$1:$(bracketed "${server[$1]}"):$echo_port,connect-timeout=3" | cmp - <(seq 20000)
}
carries_udp() {
    [[ $(at "$client" "exec 3<>/dev/udp/${server[$1]}/$echo_port; echo hello >&3; timeout 3 head -n 1 <&3") == hello ]]
}
carries_dns() { at "$client" "dig +short +tries=1 +timeout=3 @${resolver[$1]} $known_name" | grep -xF "$known_address"; }

bracketed() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; } # address

# Traffic that took another way would come from another address, so the servers answer only the expected one.
serve_echo() { # place, IP version, its address there, the sender
    local only
    only="bind=$(bracketed "$3"),range=$(bracketed "$4")/$(($2 == 4 ? 32 : 128)),reuseaddr,fork"
    start_server "$1" "socat -t 10 TCP$2-LISTEN:$echo_port,$only EXEC:cat"
    start_server "$1" "socat -t 3 UDP$2-RECVFROM:$echo_port,$only EXEC:cat"
    server[$2]=$3
}

serve_dns() { # place, its address there
    start_server "$1" "dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --bind-interfaces --listen-address=$2 \
        --host-record=$known_name,$known_address"
}

start_server() { servers+=("$1 $(at "$1" "$2 >/dev/null 2>&1 & echo \$!")"); } # place, command
stop_servers() {
    local each
    for each in "${servers[@]}"; do at "${each% *}" "kill ${each#* }"; done
    servers=()
}

# ---- the roles: each names its client, servers and resolvers -------------------------------------

in_each_role() { # what to do in each, and optionally before the first and after the last
    local role client version servers=() places=("${nodes[@]}" lan phone)
    local -A server resolver
    make_places
    "${2:-true}"
    for role in "${roles[@]}"; do
        serve_dns internet "${internet_host[4]}"
        "take_$role"
        "$1"
        "drop_$role"
        stop_servers
    done
    "${3:-true}"
    remove_places
}

# What weft route and weft exit send. On an emulated processor, each start of the command takes longer than a role's whole traffic.
request() { # node, path below /v1, range or "exit", a member or nothing
    jq -n --arg range "$3" --arg node "${4:-}" '{$range, $node} | del(.[] | select(. == ""))' |
        feed "$1" "curl --silent --show-error --fail-with-body --max-time $role_seconds --unix-socket /run/weft/weft/weft.sock \
            --json @- http://localhost/v1/$2"
}

take_router() {
    client=node1
    for version in "${versions[@]}"; do
        serve_echo lan "$version" "${lan_host[$version]}" "${lan_router[$version]}"
        serve_dns lan "${lan_host[$version]}"
        resolver[$version]=${lan_host[$version]}
        check "node2 offers ${lan_range[$version]}" request node2 routes "${lan_range[$version]}"
        check "node1 approves it" within "$role_seconds" request node1 routes/approve "${lan_range[$version]}" node2
    done
}
drop_router() {
    for version in "${versions[@]}"; do
        check "node1 withdraws its approval" request node1 routes/remove "${lan_range[$version]}" node2
        check "node2 withdraws ${lan_range[$version]}" request node2 routes/remove "${lan_range[$version]}"
    done
}

use_exit() { # user, exit
    client=$1
    for version in "${versions[@]}"; do
        serve_echo internet "$version" "${internet_host[$version]}" "$("address${version#4}" "$2")"
        resolver[$version]=${absent_resolver[$version]}
    done
    check "$2 offers an exit" request "$2" routes exit
    [[ $2 == node1 ]] || check "node1 approves it" within "$role_seconds" request node1 routes/approve exit "$2"
    check "$1 uses it" within "$role_seconds" request "$1" exit exit "$2"
}
give_up_exit() { # user, exit
    check "$1 gives up the exit" request "$1" exit exit
    [[ $2 == node1 ]] || check "node1 withdraws its approval" request node1 routes/remove exit "$2"
    check "$2 withdraws its offer" request "$2" routes/remove exit
}
take_exit() { use_exit node3 node2; }
drop_exit() { give_up_exit node3 node2; }
take_exit_user() { use_exit node2 node1; }
drop_exit_user() { give_up_exit node2 node1; }

take_gateway() {
    local -A guest
    client=phone
    check "node1 adds a guest" within "$settle_seconds" add_guest
    IFS=', ' read -r 'guest[4]' 'guest[6]' < <(sed -n '/^Address = /{s/.* = //; s,/[0-9]*,,gp}' "$work/phone.conf")
    for version in "${versions[@]}"; do
        serve_echo node1 "$version" "$(member node1 node1 ".meshIp$version")" "${guest[$version]}"
        resolver[$version]=$(member node1 node2 ".meshIp$version")
    done
    # Neither the DNS setting nor the socket of a wireguard-go may reach the machine that runs this check. Its AppArmor may
    # confine wg-quick to /etc/wireguard.
    sed -i '/^DNS = /d' "$work/phone.conf"
    check "wg-quick brings up its tunnel" at phone \
        "unshare --mount sh -c 'mount -t tmpfs none /run && mount -t tmpfs none /etc/wireguard &&
            install -m 600 \"\$0\" /etc/wireguard && wg-quick up phone' ${work@Q}/phone.conf"
}
drop_gateway() {
    at phone "ip link delete phone"
    check "node1 removes the guest" on node1 "weft guest remove phone"
}

# ---- the places ----------------------------------------------------------------------------------

# Besides the nodes: lan is a host behind node2, phone a device on the nodes' link, and internet lies beyond their default gateway.
at() { # place, command for bash…
    case $1 in
        internet) bash ;;
        phone) nsenter --net="$work/phone.net" bash ;;
        lan) feed node2 nsenter --net=/run/netns/lan bash ;;
        *) feed "$1" bash ;;
    esac <<<"set -e; { ${*:2}; } </dev/null"
}

# Each node has a prefix of its own, and nobody routes between them: the tunnels stay on IPv4, where rp_filter applies to them.
address6() { echo "2001:db8:${1#node}::2"; } # node
gateway6() { echo "2001:db8:${1#node}::1"; } # node

set_rp_filter() { # place, mode
    case $1 in
        node*) apply_network_settings "$1" "$2" ;;
        *) at "$1" "echo '$(network_settings "$2")' | sysctl -q -p -" ;;
    esac
}

make_places() {
    local node
    on node2 "ip netns add lan && ip link add lan0 type veth peer name eth0 netns lan \
        && ip addr add ${lan_router[4]}/24 dev lan0 && ip addr add ${lan_router[6]}/64 dev lan0 nodad && ip link set lan0 up"
    at lan "ip addr add ${lan_host[4]}/24 dev eth0; ip addr add ${lan_host[6]}/64 dev eth0 nodad; ip link set eth0 up"
    touch "$work/phone.net"
    unshare --net="$work/phone.net" true
    ip link add phone-port master lan0 up type veth peer name eth0 netns "$work/phone.net"
    at phone "ip addr add 198.18.0.20/24 dev eth0; ip link set eth0 up"
    ip addr add "${internet_host[4]}" dev lo
    ip addr add "${internet_host[6]}" dev lo
    for node in "${nodes[@]}"; do
        at "$node" "cp /etc/resolv.conf /run/resolv.conf.before; echo nameserver ${internet_host[4]} >/etc/resolv.conf"
        has_ipv6 || continue
        ip addr add "$(gateway6 "$node")/64" dev lan0 nodad
        at "$node" "ip addr add $(address6 "$node")/64 dev eth0 nodad; ip route add default via $(gateway6 "$node")
            sysctl -q net.ipv6.conf.all.forwarding=1"
    done
}

remove_places() {
    local node
    for node in "${nodes[@]}"; do
        at "$node" "cat /run/resolv.conf.before >/etc/resolv.conf"
        has_ipv6 || continue
        ip addr del "$(gateway6 "$node")/64" dev lan0
        at "$node" "sysctl -q net.ipv6.conf.all.forwarding=0; ip -6 route flush default; ip -6 addr flush dev eth0 scope global"
    done
    ip addr del "${internet_host[4]}/32" dev lo
    ip addr del "${internet_host[6]}/128" dev lo
    ip link delete phone-port
    umount "$work/phone.net"
    on node2 "ip link delete lan0; ip netns delete lan"
}

has_ipv6() { [[ ${versions[*]} == *6 ]]; }

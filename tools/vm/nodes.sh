# shellcheck shell=bash
# The nodes node1, node2, … on a bridge of this network namespace. Those in $virtual are virtual machines, the others containers.

vm_boot_seconds=600 # emulated, on a busy machine; some 10 s on one with nothing else to do
container_boot_seconds=100

declare -A bridge_of=() lan_of=() # for nodes that boot elsewhere than on lan0

node_bridge() { echo "${bridge_of[$1]:-lan0}"; }
node_lan() { echo "${lan_of[$1]:-198.18.0}"; }
address() { printf '%s.1%d' "$(node_lan "$1")" "${1#node}"; } # of node1: 198.18.0.11

make_network() {
    ip link set lo up
    ip link add lan0 type bridge
    ip addr add 198.18.0.1/24 dev lan0
    ip link set lan0 up
}

is_virtual() { [[ " $virtual " == *" $1 "* ]]; } # node

by_kind() { # action, node, arguments…
    if is_virtual "$2"; then "vm_$1" "${@:2}"; else "container_$1" "${@:2}"; fi
}

power_on() { # nodes…
    local node
    for node; do by_kind power_on "$node"; done
}

power_cut() { by_kind power_cut "$1"; } # node
discard() { by_kind discard "$1"; }     # node, which is off: it next boots from a fresh disk
hang_up() { by_kind hang_up "$1"; }     # node
feed() { by_kind feed "$@"; }           # node, command for its shell, which reads our input
on() { feed "$@" </dev/null; }          # node, command for its shell

within() { # seconds, command…
    local end=$((SECONDS + $1))
    shift
    until "$@"; do
        ((SECONDS < end)) || return 1
        sleep 0.5
    done
}

await_boot() { # nodes…
    local node seconds
    for node; do
        seconds=$container_boot_seconds
        ! is_virtual "$node" || seconds=$vm_boot_seconds
        within "$seconds" by_kind is_up "$node" || {
            printf '%s does not answer; the end of its console:\n' "$node" >&2
            tail -n 20 "$machines/$node/console" >&2
            return 1
        }
    done
}

apply_network_settings() { # node, rp_filter: at once, and for every later boot
    network_settings "$2" | feed "$1" "cat >$sysctl_file && sync $sysctl_file && /usr/lib/systemd/systemd-sysctl"
}

has_usual_network_settings() { has_network_settings "$(usual_rp_filter "${1#node}")" on "$1"; } # node

first_boot() { # nodes…: all boot from one disk, whose rp_filter is loose
    local node
    power_on "$@"
    await_boot "$@" || return
    for node; do
        has_network_settings 2 on "$node" && apply_network_settings "$node" "$(usual_rp_filter "${node#node}")" || return
    done
}

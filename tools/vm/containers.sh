# shellcheck shell=bash
# A node as a booted container: up within seconds without any acceleration, but with this machine's kernel and clock.

# shellcheck source=/dev/null
source "$here/../boot.sh"

group=weft-vm-$$

lay_disk() { # node: a fresh layer over the disk that all share
    local folder=$machines/$1
    if [[ ! -d $machines/disk ]]; then
        mkdir "$machines/disk" "$machines/next"
        mount -o loop,ro "$image/installed" "$machines/disk"
        mount -o loop,ro "$image/next" "$machines/next"
    fi
    mkdir -p "$folder"/{upper,work,root}
    mount -t overlay overlay -o "lowerdir=$machines/disk,upperdir=$folder/upper,workdir=$folder/work" "$folder/root"
    echo "$1" >"$folder/root/etc/hostname"
}

container_power_on() { # node
    mountpoint -q "$machines/$1/root" || lay_disk "$1"
    boot_container "$1" "$machines/$1" "$(node_bridge "$1")" "$group" --bind="$machines/next:/mnt"
    echo "$booted" >"$machines/$1/pid"
}

leader() { pgrep -P "$(<"$machines/$1/pid")" | head -n 1; }

container_feed() { # node, command for its shell, which reads our input
    local node=$1
    shift
    nsenter -t "$(leader "$node")" -a sh -c "$*"
}

container_hang_up() { :; }

container_power_cut() { # node
    kill -9 "$(leader "$1")"
    timeout 20 tail --pid="$(<"$machines/$1/pid")" -f /dev/null
}

container_discard() { umount "$machines/$1/root" && rm -r "${machines:?}/$1"; } # node

container_is_up() { # node: once it has booted, it is plugged in
    [[ $(on "$1" "systemctl is-system-running" 2>/dev/null) =~ ^(running|degraded)$ ]] || return
    on "$1" "ip link show eth0" >/dev/null 2>&1 || on "$1" "ip link set host0 name eth0 && ip addr add $(address "$1")/24 dev eth0 \
        && ip link set eth0 up && ip route add default via $(node_lan "$1").1"
}

give_groups_back() { # the namespaces end what still runs; the control groups would stay
    local node tree
    for node in "${nodes[@]}"; do is_virtual "$node" || container_power_cut "$node" || true; done
    for tree in /sys/fs/cgroup/{systemd,unified}; do
        [[ ! -d $tree ]] || find "$tree" -depth -type d -path "$tree/$group-*" -exec rmdir {} \; 2>/dev/null || true
    done
}

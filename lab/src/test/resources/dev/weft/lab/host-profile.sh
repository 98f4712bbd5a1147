#!/bin/bash
# Runs a distribution's programs inside a lab node. Usage: host-profile.sh PROFILE ACTION TREE
#   provide  on the host that stands for the internet: what the profile needs there
#   start    on the machine under test, before its agent
#   install  the same, for a test that starts and kills the program itself
#   reload   what a reboot or a reload of the program does to the kernel's state
#   reset    back to the program's configuration as shipped
#   unpack   only makes the programs available, and the cgroups that containers need
# The machine has the addresses 198.18.0.2 and 2001:db8:1::2, and the internet those that end in 4.
set -euo pipefail
profile=$1 action=$2 tree=$3 shared=${4:-}
PATH=/usr/sbin:/usr/bin:/sbin:/bin

unpack() {
    [[ $(findmnt --noheadings --output SOURCE /usr) != *programs ]] || return 0
    mount -t overlay programs -o "lowerdir=$tree/usr:/usr" /usr
    cp -rn "$tree/etc/." /etc/ || true
    # Programs that change the user need to get into /run, and would take the machine's devices for the node's.
    chmod 755 /run
    mkdir -p /run/cgroups && mount --rbind /sys/fs/cgroup /run/cgroups
    mount -t sysfs -o ro sysfs /sys
    mount -t tmpfs logs /var/log
    mkdir -p /run/lock /run/systemd
}

daemon() { setsid "$@" </dev/null >>/run/profile.log 2>&1 & }

await() {
    for _ in {1..250}; do
        ! "$@" >/dev/null 2>&1 || return 0
        sleep 0.1
    done
    tail /run/profile.log >&2
    "$@"
}

add_user() { # name, number
    getent passwd "$1" >/dev/null || echo "$1:*:$2:$2::/:/bin/false" >>/etc/passwd
}

bus() {
    add_user messagebus 4201
    mkdir -p /run/dbus /var/lib/dbus
    dbus-uuidgen --ensure
    daemon dbus-daemon --nofork --nopidfile --system
    await test -S /run/dbus/system_bus_socket
}

has_default_route() { ip "$1" route | grep -q '^default'; }

ufw_start() { unpack && sed -i 's/^IPT_MODULES=.*/IPT_MODULES=""/' /etc/default/ufw && ufw_reset; }
ufw_reset() {
    cp /usr/share/ufw/{ufw.conf,iptables/*.rules} /etc/ufw/
    sed -i 's/^ENABLED=.*/ENABLED=yes/' /etc/ufw/ufw.conf
    ufw_reload
}
ufw_reload() {
    for family in ip ip6; do nft delete table "$family" filter 2>/dev/null || true; done
    /lib/ufw/ufw-init start
}

firewalld_start() { unpack && bus && daemon firewalld --nofork --nopid && await firewall-cmd --state; }
firewalld_reset() { rm -f /etc/firewalld/{zones,policies}/* && firewalld_reload; }
firewalld_reload() { firewall-cmd --reload; }

nftables_start() { nftables_reset; }
nftables_reset() {
    nft -f - <<'END'
table inet filter
delete table inet filter
table inet filter {
  chain input {
    type filter hook input priority filter; policy drop;
    ct state vmap { established : accept, related : accept, invalid : drop }
    iifname "lo" accept
    meta l4proto { icmp, ipv6-icmp } accept
    tcp dport 22 accept
  }
  chain forward { type filter hook forward priority filter; policy drop; }
}
END
}

docker_start() {
    unpack && rm -f /etc/docker/daemon.json
    daemon dockerd --data-root /run/docker-data --storage-driver vfs
    await grep -q 'API listen' /run/profile.log
}
docker_reset() { rm -rf /etc/systemd/system/docker.service.d && docker_reload; }
# No systemd runs in a node, so this runs the lines of Docker's unit as it would.
docker_reload() {
    for program in iptables ip6tables; do "$program" -F DOCKER-USER 2>/dev/null || true; done
    cat /etc/systemd/system/docker.service.d/*.conf 2>/dev/null | sed -n 's/^ExecStartPost=-//p' | sh || true
}

networkmanager_start() {
    unpack && bus
    install -D -m 600 /dev/stdin /etc/NetworkManager/system-connections/uplink.nmconnection <<'END'
[connection]
id=uplink
type=ethernet
interface-name=eth0
[ipv4]
method=manual
address1=198.18.0.2/16,198.18.0.4
dns=198.18.0.4
[ipv6]
method=manual
address1=2001:db8:1::2/64,2001:db8:1::4
END
    printf '[main]\nplugins=keyfile\n[keyfile]\nunmanaged-devices=none\n' >/etc/NetworkManager/NetworkManager.conf
    # It sets the host name, which is also the member's name, from this file.
    rm -f /etc/hostname && uname -n >/etc/hostname
    daemon NetworkManager --no-daemon
    await nmcli connection up uplink
}
networkmanager_reload() { nmcli general reload && nmcli connection up uplink; }

networkd_start() {
    unpack && add_user systemd-network 4202 && bus
    install -D -m 644 /dev/stdin /etc/systemd/network/10-uplink.network <<'END'
[Match]
Name=eth0
[Network]
# systemd 252 cannot set an address on recent kernels, so it keeps those of the lab.
KeepConfiguration=static
Gateway=198.18.0.4
Gateway=2001:db8:1::4
END
    daemon /lib/systemd/systemd-networkd
    await is_configured
}
is_configured() { grep -q ADMIN_STATE=configured /run/systemd/netif/links/*; }
networkd_reload() { networkctl reload && networkctl reconfigure eth0 && await is_configured; }

resolved_install() {
    unpack && add_user systemd-resolve 4203 && bus
    printf '[Resolve]\nFallbackDNS=\nLLMNR=no\n' >/etc/systemd/resolved.conf
    ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
}
resolved_start() {
    resolved_install
    echo DNS=198.18.0.4 >>/etc/systemd/resolved.conf
    daemon /lib/systemd/systemd-resolved
    await grep -q 127.0.0.53 /etc/resolv.conf
}
resolved_reload() { resolvectl flush-caches; }

radvd_provide() {
    unpack
    sysctl -qw net.ipv6.conf.all.forwarding=1
    echo 'interface eth0 { AdvSendAdvert on; MinRtrAdvInterval 3; MaxRtrAdvInterval 4; AdvDefaultLifetime 1800;
        clients { fe80::c6ff:fe12:2; }; prefix 2001:db8:1::/64 {}; };' >/run/radvd.conf
    daemon radvd --nodaemon --config /run/radvd.conf --pidfile /run/radvd.pid --logmethod stderr
}
radvd_start() { ip -6 route delete default && ip -6 address delete 2001:db8:1::2/64 dev eth0 && radvd_reset; }
radvd_reset() { sysctl -qw net.ipv6.conf.eth0.accept_ra=1 && await has_default_route -6; }

# Probes that leave past the machine's VPN get no answer.
ignore_own_address() {
    nft 'add table ip past_vpn; add chain ip past_vpn in { type filter hook input priority 0; }'
    nft 'add rule ip past_vpn in ip saddr 198.18.0.2 ip daddr 203.0.113.9 meta l4proto { tcp, udp } th dport 7100 drop'
}

wg_quick_provide() { ignore_own_address && wg_quick_serve; }
# AppArmor lets wg and wg-quick use pipes, but no file outside /etc/wireguard.
wg_quick_serve() {
    for side in server client; do (umask 077 && wg genkey | cat >"$shared/$side.key"); done
    wg_quick_up server client 'Address = 10.99.0.1/24\nListenPort = 51999' 'AllowedIPs = 10.99.0.2'
}
wg_quick_start() { wg_quick_up client server 'Address = 10.99.0.2/24' 'AllowedIPs = 0.0.0.0/0\nEndpoint = 198.18.0.4:51999'; }
wg_quick_up() { # this side, the other, more of the interface, more of the peer
    printf '[Interface]\nPrivateKey = %s\n%b\n[Peer]\nPublicKey = %s\n%b\n' \
        "$(<"$shared/$1.key")" "$3" "$(printf %s "$(<"$shared/$2.key")" | wg pubkey)" "$4" |
        install -D -m 600 /dev/stdin /etc/wireguard/vpn.conf
    wg-quick up vpn </dev/null >>/etc/wireguard/log 2>&1
}

# Its rules get priorities before all that exist, so the order matters. Here each role is there first.
wg_quick_later_provide() { wg_quick_serve; }
wg_quick_later_reload() { wg_quick_start; }
wg_quick_later_reset() { ! ip link show vpn >/dev/null 2>&1 || wg-quick down vpn </dev/null >>/etc/wireguard/log 2>&1; }

openvpn_provide() {
    unpack
    ignore_own_address
    openvpn --genkey secret "$shared/openvpn.key"
    openvpn_up --ifconfig 10.99.0.1 10.99.0.2
}
openvpn_start() {
    unpack
    openvpn_up --ifconfig 10.99.0.2 10.99.0.1 --remote 198.18.0.4 --redirect-gateway local def1 --ping 1
    await grep -q 'Initialization Sequence Completed' /run/profile.log
}
openvpn_up() { daemon openvpn --dev tun0 --secret "$shared/openvpn.key" --cipher AES-256-CBC --ping 1 "$@"; }

if [[ $action == unpack ]]; then
    unpack
    mount --move /run/cgroups /sys/fs/cgroup
fi

# Most profiles need only some of the actions.
if declare -F "${profile}_$action" >/dev/null; then "${profile}_$action"; fi

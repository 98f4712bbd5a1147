#!/bin/bash
# Sets up what else lives on and beside a machine of a HostLab. Usage: bystanders.sh PART…; some need the programs of host-profile.sh.
# Virtual machines and pods are network namespaces. Their bridges and rules imitate Proxmox, libvirt, flannel and kube-proxy.
set -euo pipefail
PATH=/usr/sbin:/usr/bin:/sbin:/bin

daemon() { setsid "$@" </dev/null >>/run/bystanders.log 2>&1 & }
inside() { nsenter "--net=/run/netns/$1" "${@:2}"; }

add_bridge() { # name, addresses…
    ip link add "$1" type bridge
    for address in "${@:2}"; do ip address add "$address" dev "$1"; done
    ip link set "$1" up
}

add_system() { # name, bridge, address, gateway
    ip netns add "$1"
    ip link add "tap-$1" type veth peer name eth0 netns "$1"
    ip link set "tap-$1" master "$2" up
    inside "$1" sh -ec "ip link set lo up; ip address add $3 dev eth0; ip link set eth0 up; ip route add default via $4
        sysctl -qw net.ipv4.conf.all.accept_redirects=0 net.ipv4.conf.eth0.accept_redirects=0"
    daemon nsenter "--net=/run/netns/$1" perl /run/echo.pl 7100 53 "${3%/*}"
}

# The bridge takes over the interface's addresses.
enslave() { # interface, bridge, IPv4 address, IPv6 address
    ip address flush dev "$1"
    add_bridge "$2" "$3"
    ip link set "$2" address "$(ip -brief link show "$1" | awk '{ print $3 }')"
    sysctl -qw "net.ipv6.conf.$2.disable_ipv6=0"
    ip address add "$4" dev "$2" nodad
    ip link set "$1" master "$2"
}

unbound_with() { # the rest of its configuration comes on standard input
    {
        printf 'server:\n username: ""\n chroot: ""\n pidfile: ""\n use-syslog: no\n module-config: iterator\n access-control: 0.0.0.0/0 allow\n'
        cat
    } >/run/unbound.conf
    daemon unbound -d -c /run/unbound.conf
}

# A second website, and a root server whose answer for long.example needs TCP. It counts what reaches them beside an exit.
internet() {
    for host in 10 11 53; do ip address add "203.0.113.$host" dev lo; done
    ip address add 2001:db8:9::10 dev lo nodad
    daemon perl /run/echo.pl 7100 0 203.0.113.10 203.0.113.11 2001:db8:9::10
    {
        printf '. 0 SOA root.example. root.example. 1 1 1 1 0\n. 0 NS root.example.\nroot.example. 0 A 203.0.113.53\n'
        printf 'short.example. 0 A 192.0.2.1\n'
        printf 'long.example. 0 A 192.0.2.%d\n' {1..40}
    } >/run/root.zone
    unbound_with <<'END'
 interface: 203.0.113.53
 max-udp-size: 512
auth-zone:
 name: .
 zonefile: /run/root.zone
END
    nft -f - <<'END'
table inet bystanders {
  counter beside {}
  chain in {
    type filter hook prerouting priority raw;
    iifname != "eth0" accept
    ip saddr { 198.18.0.1, 198.18.7.7 } accept
    ip daddr 203.0.113.0/24 counter name beside
    meta nfproto ipv4 meta l4proto { tcp, udp } th dport 53 counter name beside
  }
}
END
}

# One system in each of the machine's networks. The first has a firewall bridge of its own, as in Proxmox, and tries the machine as a router.
bridged() {
    sysctl -qw net.bridge.bridge-nf-call-iptables=1 net.bridge.bridge-nf-call-ip6tables=1
    enslave eth0 vmbr0 198.18.0.2/16 2001:db8:1::2/64
    ip route replace default via 198.18.0.4
    ip -6 route replace default via 2001:db8:1::4
    enslave lan0 vmbr1 192.168.1.1/24 fd00:1::1/64
    add_bridge fwbr100i0
    ip link add fwln100i0 type veth peer name fwpr100p0
    ip link set fwln100i0 master fwbr100i0 up
    ip link set fwpr100p0 master vmbr0 up
    add_system bridged fwbr100i0 198.18.7.7/16 198.18.0.4
    inside bridged sh -ec 'sysctl -qw net.ipv6.conf.eth0.disable_ipv6=0; ip address add 2001:db8:1::77/64 dev eth0 nodad
        ip -6 route add default via 2001:db8:1::4; ip route add 203.0.113.11 via 198.18.0.2; ip route add 192.168.1.0/24 via 198.18.0.2'
    add_system second vmbr1 192.168.1.77/24 192.168.1.20
}

# libvirt translates on every way out. Rules by hand name the uplink, for a virtual machine as for the LAN.
routed() {
    sysctl -qw net.ipv4.ip_forward=1
    add_bridge virbr0 192.168.122.1/24
    add_system libvirt virbr0 192.168.122.7/24 192.168.122.1
    iptables -t nat -A POSTROUTING -s 192.168.122.0/24 ! -d 192.168.122.0/24 -j MASQUERADE
    iptables -t nat -A PREROUTING -i vmbr0 -d 198.18.0.2 -p udp --dport 53 -j DNAT --to-destination 192.168.122.7
    add_bridge vmbr2 10.10.10.1/24
    add_system routed vmbr2 10.10.10.7/24 10.10.10.1
    iptables -t nat -A POSTROUTING -s 10.10.10.0/24,192.168.1.0/24 -o vmbr0 -j MASQUERADE
    ip route add 172.20.0.0/24 via 192.168.1.20
}

flannel() { # this node's number and address, the other's, the interface between them
    sysctl -qw net.ipv4.ip_forward=1
    ip link add flannel.1 address "02:00:00:00:42:0$1" mtu 1450 type vxlan id 1 local "$2" dev "$5" dstport 8472 nolearning
    ip address add "10.42.$1.0/32" dev flannel.1
    ip link set flannel.1 up
    ip neighbour add "10.42.$3.0" lladdr "02:00:00:00:42:0$3" dev flannel.1
    bridge fdb add "02:00:00:00:42:0$3" dev flannel.1 dst "$4"
    ip route add "10.42.$3.0/24" via "10.42.$3.0" dev flannel.1 onlink
    add_bridge cni0 "10.42.$1.1/24"
    add_system pod cni0 "10.42.$1.7/24" "10.42.$1.1"
    inside pod ip link set eth0 mtu 1450
}

# The cluster's DNS service has its pod on the other node.
first_node() {
    flannel 0 192.168.1.1 1 192.168.1.20 vmbr1
    iptables-restore --noflush <<'END'
*nat
:KUBE-SERVICES -
-A PREROUTING -j KUBE-SERVICES
-A OUTPUT -j KUBE-SERVICES
-A KUBE-SERVICES ! -s 10.42.0.0/16 -d 10.43.0.10 -j MARK --or-mark 0x4000
-A KUBE-SERVICES -d 10.43.0.10 -p udp --dport 53 -j DNAT --to-destination 10.42.1.7:53
-A POSTROUTING -m mark --mark 0x4000/0x4000 -j MASQUERADE
-A POSTROUTING -s 10.42.0.0/16 -d 10.42.0.0/16 -j RETURN
-A POSTROUTING -s 10.42.0.0/16 ! -d 224.0.0.0/4 -j MASQUERADE
COMMIT
END
}
second_node() {
    # No other server gives its answer.
    sed -i 's/203, 0, 113, 9/10, 43, 0, 1/' /run/echo.pl
    flannel 1 192.168.1.20 0 192.168.1.1 lan0
}

# A further network behind the LAN's host.
beyond() { ip address add 172.20.0.7 dev lo && daemon perl /run/echo.pl 7100 0 172.20.0.7; }

# Pi-hole is a dnsmasq, and its guide puts Unbound on port 5335. Neither may cache here.
recursive() {
    printf '. 0 NS root.example.\nroot.example. 0 A 203.0.113.53\n' >/run/root.hints
    unbound_with <<'END'
 interface: 127.0.0.1@5335
 do-ip6: no
 root-hints: /run/root.hints
 cache-max-ttl: 0
 infra-host-ttl: 1
END
    daemon dnsmasq --keep-in-foreground --conf-file=/dev/null --user=root --pid-file= --no-resolv --no-hosts --cache-size=0 \
        --bind-interfaces --listen-address=192.168.1.1 '--server=127.0.0.1#5335'
}

# No distribution has Docker 29 yet. This imitates the filters of its nftables backend, and the two settings that open them.
docker_network() {
    sysctl -qw net.ipv4.ip_forward=1
    add_bridge br-0123456789ab 172.30.0.1/24
    add_system container br-0123456789ab 172.30.0.80/24 172.30.0.1
    mkdir -p /etc/docker
    echo '{"firewall-backend": "nftables"}' >/etc/docker/daemon.json
    docker_rules
}
docker_rules() {
    local direct='ip daddr 172.30.0.80 iifname != "br-0123456789ab" counter drop' marked
    ! grep -Eq '"allow-direct-routing" *: *true' /etc/docker/daemon.json || direct=
    marked=$(sed -En 's,.*"bridge-accept-fwmark" *: *"(.*)/(.*)".*,meta mark \& \2 == \1 counter accept,p' /etc/docker/daemon.json)
    nft -f - <<END
table ip docker-bridges
delete table ip docker-bridges
table ip docker-bridges {
  chain filter-forward-in__docker0 { counter drop; }
  chain filter-forward-in__br-0123456789ab {
    ct state established,related counter accept
    $marked
    iifname "br-0123456789ab" counter accept
    counter drop comment "not published"
  }
  map filter-forward-in-jumps {
    type ifname : verdict
    elements = { "docker0" : jump filter-forward-in__docker0, "br-0123456789ab" : jump filter-forward-in__br-0123456789ab }
  }
  chain filter-FORWARD { type filter hook forward priority filter; oifname vmap @filter-forward-in-jumps; }
  chain raw-PREROUTING {
    type filter hook prerouting priority raw
    $direct
  }
}
END
}

for part in "$@"; do "$part"; done

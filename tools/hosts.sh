# shellcheck shell=bash
# The firewalls, network managers, VPNs and container engines beside which the tests run agents. They are only unpacked, since their packages would
# begin to serve. A lab node lays the tree over its own /usr.

host_packages=(ufw iptables firewalld docker.io network-manager systemd systemd-resolved dbus-daemon radvd openvpn podman runc dnsmasq-base tayga unbound)

hosts() {
    host_programs
    dht_programs
}

# What lab/src/test/dht runs. libtorrent's package is a library, and starts nothing.
dht_programs() {
    local folder=$root/target/dht-programs sources=$root/lab/src/test/dht
    /usr/bin/python3 -c 'import libtorrent' 2>/dev/null || install_programs python3-libtorrent
    require_programs node:nodejs npm:npm
    ! cmp -s "$sources/package-lock.json" "$folder/installed" || return 0
    mkdir -p "$folder"
    cp "$sources"/package*.json "$folder"
    step "Fetching bittorrent-dht" dht-programs "is this machine online?" npm --prefix "$folder" ci --ignore-scripts
    cp "$sources/package-lock.json" "$folder/installed"
}

host_programs() {
    local folder=$root/target/host-programs part package wanted=("${host_packages[@]}")
    local work=$folder.new
    [[ ! -d $folder || $(cat "$folder/packages" 2>/dev/null) != "${host_packages[*]}" ]] || return 0
    rm -rf "$folder" "$work"
    mkdir -p "$work/archives/partial" "$work"/tree/usr/{bin,sbin,lib}
    refresh_lists
    # Only newer distributions have these parts of Docker and Podman as packages.
    for package in docker-cli netavark aardvark-dns; do ! package_exists "$package" || wanted+=("$package"); done
    # Besides these packages, apt fetches those of their dependencies that this machine lacks.
    step "Fetching firewalls, network managers and VPNs" host-programs "is this machine online, and are its apt sources right?" \
        apt_get install --download-only --reinstall -o "Dir::Cache::archives=$work/archives" -o APT::Sandbox::User=root \
        "${wanted[@]}"
    for part in bin sbin lib; do ln -s "usr/$part" "$work/tree/$part"; done
    for package in "$work"/archives/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$work/tree"
    done
    # What the package's scripts would do.
    for part in {iptables,ip6tables}{,-save,-restore}; do ln -sf xtables-nft-multi "$work/tree/usr/sbin/$part"; done
    printf '%s\n' "${host_packages[*]}" >"$work/tree/packages"
    mv "$work/tree" "$folder"
    rm -rf "$work"
}

# Docker 28 began to filter in the raw table, and Debian 13 has an older one. It runs with the containerd and runc from above.
recent_docker() {
    local folder=$root/target/recent-docker package
    [[ ! -d $folder ]] || return 0
    # shellcheck source=tools/base.sh
    source "$root/tools/base.sh"
    require_base
    rm -rf "$folder.new"
    mkdir -p "$folder.new"
    step "Fetching Docker from Debian unstable" recent-docker "is this machine online?" download_docker "$folder.new"
    for package in "$folder.new"/*.deb; do dpkg-deb -x "$package" "$folder.new/tree"; done
    mv "$folder.new/tree" "$folder"
    rm -rf "$folder.new"
}

download_docker() (cd "$1" && download_for "$root/$base" "$1" sid download docker.io docker-cli)

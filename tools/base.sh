# shellcheck shell=bash
# What the commands of ./run that boot containers share: their programs, and the small Debian that they boot.

base_packages=systemd,systemd-sysv,dbus,udev,procps,iproute2,iputils-ping,nftables,kmod,wireguard-tools,wireguard-go,libsodium23,openjdk-17-jre-headless,netbase,man-db,bash-completion,zsh,fish,openssh-server,python3,python3-apt,sudo

# Sets base: a folder to read only, made once; each container gets a fresh layer over it.
require_base() {
    local missing=() pair
    base=target/container/base
    require_lab_tools
    for pair in debootstrap:debootstrap systemd-nspawn:systemd-container pgrep:procps; do
        command -v "${pair%%:*}" >/dev/null || missing+=("${pair#*:}")
    done
    ((${#missing[@]} == 0)) || install_programs "${missing[@]}"
    [[ ! -f $base.done || $(<"$base.done") != "$base_packages" ]] || return 0
    [[ $root != *[[:space:]]* ]] ||
        fail "debootstrap, which makes the containers, fails in a path with a blank" "move this clone to a path without one"
    as_root rm -rf "$base"
    mkdir -p target/container
    step "Making a small Debian for the containers (some minutes, once)" debootstrap "is this machine online?" \
        as_root debootstrap --variant=minbase --include="$base_packages" bookworm "$base"
    printf '%s\n' "$base_packages" >"$base.done"
}

# shellcheck shell=bash
# ./run vm: three virtual machines whose kernel has WireGuard, with the package and its unit.

source "$root/tools/base.sh"
source "$root/tools/hosts.sh"

vm_usage() {
    local part
    cat <<'TEXT'
Usage: ./run vm [--one | --containers | --prepare] [--json FILE] [--from PACKAGE] [PART…]

  --one            only node2 is a virtual machine, and the others are booted containers: the quickest way to the kernel's WireGuard
  --containers     booted containers instead of virtual machines, which take minutes to boot where the processor has to be
                   emulated; with this machine's kernel, so without the parts that ask for one of their own
  --prepare        only makes the systems that the machines and containers boot
  --json FILE      the figures, for programs
  --from PACKAGE   the .deb that is installed first; the part upgrade goes from there to this build

Parts, all by default, and mesh always:
TEXT
    for part in "${parts[@]}"; do printf '  %-12s %s\n' "$part" "${about[$part]}"; done
}

# Kernel and disk are made once; a new Debian below them makes new ones.
require_vm_image() {
    local recipe
    require_base
    require_programs qemu-system-x86_64:qemu-system-x86 qemu-img:qemu-utils mke2fs:e2fsprogs ssh:openssh-client jq:jq column:bsdextrautils \
        socat:socat dig:bind9-dnsutils dnsmasq:dnsmasq-base
    recipe=$(cat tools/vm/image tools/sysctl.sh "$base.done" | sha256sum)
    [[ ! -f $image/done || $(<"$image/done") != "$recipe" ]] || return 0
    mkdir -p "$image"
    step "Making the disk of the virtual machines (a minute or two, once)" vm-image "is this machine online?" \
        as_root unshare --mount tools/vm/image "$base" "$image"
    printf '%s\n' "$recipe" >"$image/done"
}

# Installed here, not there: an emulated processor needs minutes for what this one does in seconds. The package for the upgrade
# comes on a disk of its own, because an emulated network card is slow, too.
install_packages() { # folder of the image, the package to begin with, the one to upgrade to
    local image=$1 root next
    root=$(mktemp -d) next=$(mktemp -d)
    cp --sparse=always "$image/disk" "$image/installed.new"
    mount -o loop "$image/installed.new" "$root"
    mount -t proc none "$root/proc"
    mount --bind /dev "$root/dev"
    cp "$2" "$root/tmp/weft.deb"
    chroot "$root" dpkg -i /tmp/weft.deb
    rm "$root/tmp/weft.deb"
    umount "$root/dev" "$root/proc" "$root"
    mv "$image/installed.new" "$image/installed"
    if [[ $2 != "$3" ]]; then
        cp "$3" "$next/"
    else # the same once more, as a later build
        dpkg-deb -R "$2" "$next/again"
        sed -i 's/^Version: .*/&+next/' "$next/again/DEBIAN/control"
        dpkg-deb --root-owner-group -Znone -b "$next/again" "$next/"
        rm -r "$next/again"
    fi
    rm -f "$image/next"
    mke2fs -q -t ext4 -O ^has_journal -d "$next" "$image/next" 64M
    rm -r "$root" "$next"
}

vm() {
    local base image=target/vm json="" from="" work code=0 wanted=() latest packages_hash virtual="node1 node2 node3"
    # shellcheck source=/dev/null
    source "$root/tools/vm/parts.sh"
    while (($# > 0)); do
        case $1 in
            --json | --from)
                [[ $# -ge 2 ]] || fail "$1 needs a file"
                printf -v "${1#--}" %s "$(cd "$caller" && realpath -m -- "$2")"
                shift
                ;;
            --one) virtual=node2 ;;
            --prepare) require_vm_image; give_back; return ;;
            --containers) virtual="" ;;
            --help | -h) vm_usage; return ;;
            *)
                [[ -n ${about[$1]:-} ]] || fail "vm has no part \"$1\"" "./run vm --help lists them"
                wanted+=("$1")
                ;;
        esac
        shift
    done
    require_vm_image
    [[ " ${wanted[*]:-rendezvous} " != *" rendezvous "* ]] || dht_programs
    tool package
    latest=$(echo "$root"/target/packages/weft_*_all.deb)
    packages_hash=$(cat "$image/done" "${from:-$latest}" "$latest" | sha256sum)
    if [[ ! -f $image/installed.of || $(<"$image/installed.of") != "$packages_hash" ]]; then
        step "Installing the package on the disk" vm-install "see the lines above" \
            as_root unshare --mount bash -ec "$(declare -f install_packages); install_packages \"\$@\"" install "$image" "${from:-$latest}" "$latest"
        printf '%s\n' "$packages_hash" >"$image/installed.of"
    fi
    work=$(mktemp -d "$image/run.XXXXXX")
    as_root unshare --net --mount --pid --fork --kill-child --mount-proc \
        tools/vm/check "$virtual" "$image" "$work" "$json" ${wanted[@]+"${wanted[@]}"} || code=$?
    as_root rm -rf "$work"
    give_back
    return "$code"
}

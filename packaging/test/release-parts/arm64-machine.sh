# shellcheck shell=bash
# An emulated machine with the processor of a Raspberry Pi 4, and a kernel that has WireGuard.

on_arm() { # user, commands
    ssh -i "$arm64_machine/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=60 \
        -o ControlMaster=auto -o ControlPersist=yes -o "ControlPath=$work/ssh-$1" "$1@198.18.0.30" "$2"
}

require_arm_machine() {
    local disk=$work/arm settings="console=ttyAMA0 quiet mitigations=off panic=1 net.ifnames=0 systemd.hostname=arm address=198.18.0.30"
    [[ ! -d $disk ]] || return 0
    mkdir "$disk"
    cp --sparse=always "$arm64_machine/disk" "$disk.raw"
    mount -o loop "$disk.raw" "$disk"
    add_user "$disk"
    command install -D -m 644 "$arm64_machine/key.pub" "$disk/home/ann/.ssh/authorized_keys"
    echo '127.0.1.1 arm' >>"$disk/etc/hosts"
    echo 'deb [trusted=yes] http://198.18.0.1:8001/image-arm64.mirror ./' >"$disk/etc/apt/sources.list"
    : >"$disk/etc/resolv.conf"
    umount "$disk"
    ip tuntap add arm mode tap
    ip link set arm master cable up
    settings+=" systemd.getty_auto=no$(printf ' systemd.mask=%s' systemd-networkd.{service,socket} systemd-logind.service)"
    truncate --size 1G "$work/arm-image.raw" # for the image's files
    nice -n 5 qemu-system-aarch64 -M virt -accel tcg,tb-size=512 -cpu cortex-a72 -smp 1 -m 1024 -nodefaults -no-user-config -display none \
        -no-reboot -serial "file:$work/arm.console" -kernel "$arm64_machine/kernel" -initrd "$arm64_machine/initrd" -append "$settings" \
        -drive "if=none,id=disk,format=raw,file=$disk.raw,cache=unsafe" -device virtio-blk-pci,drive=disk \
        -drive "if=none,id=image,format=raw,file=$work/arm-image.raw,readonly=on,file.locking=off" -device virtio-blk-pci,drive=image \
        -device virtio-rng-pci -netdev tap,id=cable,ifname=arm,script=no,downscript=no -device virtio-net-pci,netdev=cable,romfile= &
    if ! within 600 on_arm root true 2>/dev/null; then
        tail "$work/arm.console"
        return 1
    fi
    check "an arm64 machine has booted, and has no Java" on_arm root '[ "$(uname -m)" = aarch64 ] && ! command -v java'
}

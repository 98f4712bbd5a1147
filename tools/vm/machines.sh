# shellcheck shell=bash
# A node as a virtual machine: switched on, off, and asked over ssh.
# Everything about it lies in files below $machines, so that several processes can use it.
# $image: the folder with kernel, initrd, disks and key; $machines: a folder for what runs.

memory_mib=${WEFT_VM_MEMORY:-512}
no_need_of=(systemd-udev{d,-trigger}.service systemd-udevd-{kernel,control}.socket systemd-networkd.{service,socket}
    systemd-logind.service dbus.{service,socket}) # each takes seconds of a boot

# Inside another virtual machine, KVM may be there and still never get a kernel going. Without a disk this one ends by itself.
kvm_works() {
    [[ -w /dev/kvm ]] && timeout 10 qemu-system-x86_64 -M q35 -accel kvm -cpu host -m 256 -nodefaults -no-user-config -display none \
        -no-reboot -kernel "$image/kernel" -append panic=-1 &>/dev/null
}

vm_power_on() { # node
    local node=$1 folder processor=(-accel 'tcg,thread=multi,tb-size=256' -cpu max) settings
    [[ -n ${has_kvm:-} ]] || has_kvm=$(kvm_works && echo true || echo false)
    ! $has_kvm || processor=(-accel kvm -cpu host)
    folder=$machines/$node
    if [[ ! -d $folder ]]; then
        mkdir -p "$folder"
        qemu-img create -q -f qcow2 -F raw -b "$(realpath "$image/installed")" "$folder/disk"
        ip tuntap add "tap${node#node}" mode tap
        ip link set "tap${node#node}" master "$(node_bridge "$node")" up
    fi
    settings="console=ttyS0 quiet mitigations=off tsc=reliable random.trust_cpu=on no_timer_check panic=1 net.ifnames=0"
    settings+=" systemd.hostname=$node address=$(address "$node") systemd.getty_auto=no"
    settings+=$(printf ' systemd.mask=%s' "${no_need_of[@]}")
    nice -n 5 qemu-system-x86_64 -M q35 "${processor[@]}" -smp 1 -m "$memory_mib" -nodefaults -no-user-config \
        -display none -daemonize -pidfile "$folder/pid" -serial "file:$folder/console" \
        -kernel "$image/kernel" -initrd "$image/initrd" -append "$settings" \
        -drive "if=none,id=disk,format=qcow2,file=$folder/disk,cache=unsafe" -device virtio-blk-pci,drive=disk \
        -drive "if=none,id=next,format=raw,file=$image/next,readonly=on" -device virtio-blk-pci,drive=next \
        -netdev "tap,id=lan,ifname=tap${node#node},script=no,downscript=no" \
        -device "virtio-net-pci,netdev=lan,romfile=,mac=52:54:00:00:00:0${node#node}"
}

vm_power_cut() { # node: what the disk was not told to keep is lost
    local node=$1 pid
    pid=$(<"$machines/$node/pid")
    kill -9 "$pid"
    while kill -0 "$pid" 2>/dev/null && [[ $(ps -o state= -p "$pid") != Z ]]; do sleep 0.05; done
    vm_hang_up "$node"
}

vm_discard() { ip link delete "tap${1#node}" && rm -r "${machines:?}/$1"; } # node

# One connection a node, which all commands share: emulated, the beginning of one takes a second.
ssh_options=(-i "$image/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=30
    -o ServerAliveInterval=20 -o ServerAliveCountMax=6 -o ControlMaster=auto -o ControlPersist=yes)

# Relative, because the path of a socket is limited to about 100 bytes, and ssh splits the option at a blank.
ssh_socket() { realpath --relative-to=. "$machines/$1/ssh"; } # node

vm_feed() { # node, command for its shell, which reads our input
    local node=$1
    shift
    ssh "${ssh_options[@]}" -o ControlPath="$(ssh_socket "$node")" "root@$(address "$node")" "$*"
}

vm_hang_up() { # node
    ssh -O exit -o ControlPath="$(ssh_socket "$1")" "root@$(address "$1")" 2>/dev/null || true
    rm -f "$machines/$1/ssh"
}

vm_is_up() { on "$1" true 2>/dev/null; }

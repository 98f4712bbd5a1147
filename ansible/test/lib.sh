# shellcheck shell=bash
# What the parts of the check share: machines, an inventory, runs of the playbook, and questions to the machines.
# shellcheck disable=SC2154 # here, base, package, previous and work are set by the script that reads this

# shellcheck source=/dev/null
source "$here/../../tools/machines.sh"
started=$SECONDS
failures=0

check() { # text, command…
    local text=$1
    shift
    if "$@" >"$work/out" 2>&1; then
        printf 'ok      %-72s %4d s\n' "$text" $((SECONDS - started))
    else
        printf 'FAILED  %s\n' "$text"
        tail -n 40 "$work/out" | sed 's/^/        /'
        failures=$((failures + 1))
    fi
}

# ---- the machines --------------------------------------------------------------------------------

install_machine() { # name, number, the name of a fresh system or nothing, its host name: as a provider hands it over
    local disk=$machines/$1/root
    make_machine "$1" "${3:-}"
    echo "${4:-$1}" >"$disk/etc/hostname"
    echo "127.0.1.1 ${4:-$1}" >>"$disk/etc/hosts"
    chroot "$disk" useradd --create-home --shell /bin/bash admin
    echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$disk/etc/sudoers.d/admin"
    install -D -m 600 "$work/key.pub" "$disk/home/admin/.ssh/authorized_keys"
    chroot "$disk" chown -R admin: /home/admin
    [[ -n ${3:-} ]] || : >"$disk/etc/apt/sources.list" # there is no way out of here
    switch_on "$1" "$2"
}

reinstall() { # name, another host name
    switch_off "$1" SIGKILL
    scrap_machine "$1"
    install_machine "$1" "${1#node}" '' "${2:-}"
    await_machine "$1"
}

close_port() { # name: WireGuard's, while the agent's stays open
    inside "$1" nft 'add table inet closed; add chain inet closed input { type filter hook input priority -10; };
        add rule inet closed input udp dport 51820 drop'
}
open_port() { inside "$1" nft delete table inet closed; }

# The previous version's package is made from the present one: with another number, and with the programs of that version.
repack() { # version, a command that is given the package's tree
    local tree=$work/tree
    rm -rf "$tree"
    dpkg-deb --raw-extract "$package" "$tree"
    rm -f "$tree/DEBIAN/md5sums"
    sed -i "s/^Version: .*/Version: $1/" "$tree/DEBIAN/control"
    "${@:2}" "$tree"
    dpkg-deb -Znone --root-owner-group --build "$tree" "$work/weft_$1_all.deb" >/dev/null
}
take_previous_programs() { # a package's tree
    local file
    rm "$1/usr/lib/weft/weft-lab.jar"
    for file in "$previous"/agent/{target/weft.jar,src/main/dist/{,systemd/}*}; do
        [[ ! -f $file ]] || find "$1/usr/"{bin,lib} -type f -name "${file##*/}" -exec cp "$file" {} \;
    done
    # Its unit needs the folders that it listed.
    cp "$previous/agent/src/main/dist/systemd/weft-tmpfiles.conf" "$1/usr/lib/tmpfiles.d/weft.conf"
}
previous_version=${previous##*-}.0
repack "$previous_version" take_previous_programs
declare -A package_of=([present]=$package [previous]=$work/weft_${previous_version}_all.deb)
version_at() { inside "$1" dpkg-query --show --showformat='${Version}' weft; }

mkdir "$work/host_vars" "$work/group_vars"
vars_of() { # a host or the group weft, its further variables as YAML
    echo "${2:-"{}"}" >"$work/$([[ $1 == weft ]] && echo group || echo host)_vars/$1.yml"
}

cat >"$work/hosts.yml" <<YAML
weft:
  hosts:
    node1: {ansible_host: 198.18.0.11, weft_owner: true}
    node2: {ansible_host: 198.18.0.12, weft_admin: true}
    node3: {ansible_host: 198.18.0.13}
  vars:
    weft_founder: node1
    weft_network: office
    weft_package: $package
    weft_wait: 30s
    ansible_python_interpreter: /usr/bin/python3
    ansible_user: admin
    ansible_ssh_private_key_file: $work/key
    ansible_ssh_common_args: >-
      -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=5
YAML

# ---- playing -------------------------------------------------------------------------------------

export HOME=$work ANSIBLE_CONFIG=$here/../ansible.cfg ANSIBLE_NOCOLOR=1 ANSIBLE_ROLES_PATH=$here/../roles
playbook=$here/../weft.yml
: >"$work/plays"
play() { # options: what Ansible says at its most talkative is kept for the search for secrets
    ANSIBLE_CALLBACK_RESULT_FORMAT=json ansible-playbook -vvv -i "$work/hosts.yml" "$playbook" "$@" >"$work/play" 2>&1 </dev/null
    local code=$?
    cat "$work/play" >>"$work/plays"
    grep -E '^(fatal|changed|failed): |^[^ ]+ +: ok=|^\[?ERROR' "$work/play" | cut -c 1-400
    told
    return "$code"
}
told() { # the messages of the last run, without what its commands printed
    sed -nE '/^    "msg": \[$/,/^    \]/p; /^    "msg": ".+"/p' "$work/play" | grep -vE '^    ("msg": \[|\],?$)|All assertions passed|arg spec'
}
has_changed() { grep -qE '^[^ ]+ +: ok=.* changed=[1-9]' "$work/play"; }
changes_nothing() { play "$@" && ! has_changed; } # options
says() { # what it says, options
    play "${@:2}" && told | grep -F "$1"
}
refuses() { # what it says, options
    ! play "${@:2}" && told | grep -F "$1"
}
refuses_at_once() { refuses "$@" && ! has_changed; } # what it says, options

cut_off() { # what the run says when it is killed
    : >"$work/play" # the search below may begin before the run has emptied it
    setsid ansible-playbook -vvv -i "$work/hosts.yml" "$playbook" >"$work/play" 2>&1 &
    local run=$! code=0
    within 900 grep -qF "$1" "$work/play" || code=1
    kill -KILL -- "-$run"
    cat "$work/play" >>"$work/plays"
    return "$code"
}

whoami_at() { inside "$1" weft whoami --json; }
network_of() { whoami_at "$1" | sed -n 's/.*"networkId" : "\(.*\)".*/\1/p'; }
is_in_no_network() { [[ $(whoami_at "$1") == *'"inNetwork" : false'* ]]; }
are_in_one_network() { # names
    local name
    for name in "$@"; do
        [[ -n $network && $(network_of "$name") == "$network" ]] || return 1
    done
}
sees() { # host, a name, states: those of the members with that name, or if all are out, that of the last
    local states
    states=$(inside "$1" weft members --json | python3 -c '
import json, sys
members = sorted(json.load(sys.stdin)["members"], key=lambda each: each["entryTime"])
states = [each["status"] for each in members if each["name"] == sys.argv[1]]
print(*[state for state in states if state not in ("left", "revoked")] or states[-1:])' "$2")
    printf '%s sees %s: %s\n' "$1" "$2" "$states"
    [[ $states == "$3" ]]
}
ping_each_other() { # names
    local from to
    for from in "$@"; do
        for to in "$@"; do
            inside "$from" ping -q -c 1 -W 2 "$to.weft" || return 1
        done
    done
}
agents() { # names: their processes
    local name
    for name in "$@"; do
        inside "$name" systemctl show --value --property=MainPID weft@weft
    done
}

json_at() { # host, a Python expression of the answer a, a weft command…
    inside "$1" weft "${@:3}" --json | python3 -c 'import json, sys; a = json.load(sys.stdin); print(eval(sys.argv[1]))' "$2"
}
is() { # what is expected, a command that prints it
    local actual
    actual=$("${@:2}")
    printf 'expected: %s\nactual:   %s\n' "$1" "$actual"
    [[ $actual == "$1" ]]
}
owners() { json_at node2 '" ".join(sorted(each["name"] for each in a["owners"]))' role; }
approved() { json_at node1 '" ".join(sorted(r["router"]["name"] + ":" + r["range"] for r in a["routes"] if r["approvedBy"]))' route; }
address_of() { json_at "$1" 'a["node"]["meshIp4"]' status; }
reaches() { inside "$1" ping -q -c 1 -W 1 "$2.weft"; }
leads_to() { inside node1 ping -4 -c 1 -W 1 "$1.weft" | grep -F "($(address_of "$2"))"; } # an alias, a host
is_shut_out() { inside "$1" getent ahostsv4 "$2.weft" && ! reaches "$@"; } # sender, receiver
mtu_of() { inside "$1" cat /sys/class/net/wg0/mtu; }

make_machines() { # the system of the third, or nothing
    local number
    begin_machines "$base" "$work"
    ssh-keygen -q -t ed25519 -N '' -f "$work/key"
    serve_mirrors
    install_machine node1 1
    install_machine node2 2
    install_machine node3 3 "${1:-}"
    for number in 1 2 3; do await_machine "node$number"; done
}

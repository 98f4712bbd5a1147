#!/bin/bash
# Runs a container engine inside a lab node that has the programs of host-profile.sh. Usage: container-engine.sh ENGINE ACTION TREE
#   start  starts it, makes the images my-wiki and my-dnsmasq, and leaves its client at /run/engine/bin/docker
#   stop   removes the containers, whose cgroups would outlast the lab
# TREE holds the programs of the engine recent_docker.
set -euo pipefail
engine=$1 action=$2 tree=$3 home=/run/engine
programs=/usr/sbin:/usr/bin:/sbin:/bin
[[ $engine != recent_docker ]] || programs=$tree/usr/sbin:$tree/usr/bin:$programs
PATH=$home/bin:$programs

# The client gets none of the user's environment, which may name another engine.
write_client() { printf '#!/bin/bash\nexec env -i HOME=%q PATH=%q %s "$@"\n' "$home" "$programs" "$*" | install -D /dev/stdin "$home/bin/docker"; }

start_docker() {
    write_client docker --host "unix://$home/socket"
    rm -f /etc/docker/daemon.json
    setsid dockerd --host "unix://$home/socket" --data-root "$home/data" --storage-driver vfs --cgroup-parent . </dev/null >"$home/log" 2>&1 &
    for _ in {1..250}; do
        ! grep -qs 'API listen' "$home/log" || return 0
        sleep 0.1
    done
    tail "$home/log" >&2
    return 1
}

start_podman() {
    write_client podman --root "$home/data" --storage-driver vfs
    install -D -m 644 /dev/stdin /etc/containers/containers.conf <<END
[containers]
cgroups = "no-conmon"
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
log_driver = "k8s-file"
[engine]
cgroup_manager = "cgroupfs"
events_logger = "none"
lock_type = "file"
runtime = "runc"
[network]
network_backend = "netavark"
network_config_dir = "$home/networks"
END
}

# The lab's mark lets 'weft lab down' find the containers.
make_image() { # name, program, its arguments as JSON, more files
    { printf '%s\n' "$2" "${@:4}" && ldd "$2" | grep -o '/[^ ]*'; } | tar --create --dereference --files-from - 2>/dev/null |
        docker import --change "ENV WEFT_LAB_FOLDER=$WEFT_LAB_FOLDER" --change "ENTRYPOINT [\"$2\", $3]" - "$1"
}

if [[ $action == stop ]]; then
    [[ -x $home/bin/docker ]] || exit 0
    docker ps --quiet | xargs -r docker kill
    docker ps --all --quiet | xargs -r docker rm --force
    [[ $engine != podman ]] || rmdir /sys/fs/cgroup/{,*/}libpod_parent 2>/dev/null || true
    exit
fi
mkdir "$home"
# /run may forbid programs.
mount -t tmpfs engine "$home"
"start_${engine#recent_}"
make_image my-wiki /usr/bin/perl '"/etc/echo.pl", "80", "0", "0.0.0.0"' /etc/echo.pl /usr/lib/*/perl-base
make_image my-dnsmasq /usr/sbin/dnsmasq '"--no-daemon", "--cache-size=0"' /etc/passwd /etc/group

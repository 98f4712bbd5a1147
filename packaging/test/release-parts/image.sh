# shellcheck shell=bash
# The image under Podman.

require_founder
mkdir -p /run/netns "$work/volume"
mount -t tmpfs none /run/netns
truncate --size 256M "$work/disk" # a volume in memory would rightly be warned of
mkfs.ext4 -q "$work/disk"
mount -o loop "$work/disk" "$work/volume"
ip netns add box
ip link add box type veth peer eth0 netns box
ip link set box master cable up
ip -n box addr add 198.18.0.20/24 dev eth0
ip -n box link set eth0 up
ip -n box link set lo up

run_image() { # options
    ip -n box link del wg0 2>/dev/null || true # an engine would make a new namespace
    podman run --replace --name weft --hostname web --cgroup-parent "/$machines_mark-image" --network ns:/run/netns/box --device /dev/net/tun "$@" localhost/weft
}
start_image() { run_image --detach --cap-add NET_ADMIN "$@" && within 60 podman exec weft /usr/lib/weft/health; }
identity() { podman exec weft cat /var/lib/weft/weft/network.json && podman exec weft wg show wg0 public-key; }
paste_here() ( # a block of the page; this machine is root already, and its containers go on the cable
    mkdir -p "$work/home" && cd "$work/home" || exit
    # shellcheck disable=SC2317 # the block calls it
    sudo() {
        [[ $2 != run ]] || set -- podman run --cgroup-parent "/$machines_mark-image" --network ns:/run/netns/box "${@:3}"
        "$@"
    }
    eval "$(block "$1")"
)

check "the page's commands load the image" paste_here image
check "for this machine's architecture" says "$architecture" podman image inspect --format '{{.Architecture}}' localhost/weft
invite >"$work/home/token.txt"
check "and start a container" paste_here container
check "that is reached by name" within 90 pings old web
check "it holds the manual" podman exec web test -s /usr/lib/weft/manual/index.html
fits() { podman logs web >"$work/said" 2>&1 && ! grep -F 'does not fit' "$work/said"; }
check "and an archive of classes that fits" fits
podman exec web weft leave --yes >/dev/null || true
podman rm --force --time 0 web >/dev/null || true
check "without a token it says what it needs" refuses WEFT_TOKEN_FILE run_image --cap-add NET_ADMIN
check "and without the capability" refuses 'cap-add NET_ADMIN' run_image
invite >"$work/token"
lasting=(--volume "$work/volume:/var/lib/weft" --volume "$work/token:/run/token:ro" --env WEFT_TOKEN_FILE=/run/token)
check "it joins with a token in a file, and becomes healthy" start_image "${lasting[@]}"
is_not_warned() { says event=ready podman logs weft && ! grep -F 'not on a volume' "$work/said"; }
check "without a warning" is_not_warned
# shellcheck disable=SC2016 # Perl's variables
start_sidecar() {
    podman run --detach --name sidecar --cgroup-parent "/$machines_mark-image" --network container:weft --entrypoint perl localhost/weft \
        -MIO::Socket::INET -e '$port = IO::Socket::INET->new(LocalPort => 8080, Listen => 5); print { $port->accept } "sidecar\n" while 1'
}
check "a sidecar starts in its network" start_sidecar
reaches_sidecar() { says sidecar inside old timeout 3 bash -c 'cat </dev/tcp/web.weft/8080'; }
check "a member reaches the sidecar's port by name" within 30 reaches_sidecar
check "the container knows the members' names" within 30 podman exec weft getent ahostsv4 old.weft
podman rm --force --time 0 sidecar >/dev/null || true
member=$(identity) || member=
stops_cleanly() { podman stop weft && [[ $(podman inspect --format '{{.State.ExitCode}}' weft) =~ ^(0|143)$ ]]; }
check "it stops cleanly" stops_cleanly
check "a new container with the volume and the used token becomes healthy" start_image "${lasting[@]}"
is_same_member() { [[ -n $member && $(identity) == "$member" ]]; }
check "as the same member" is_same_member
check "that is reached again" within 60 pings old web
podman exec weft weft leave --yes >/dev/null || true
WEFT_TOKEN=$(invite)
export WEFT_TOKEN
check "without a volume it joins with a token in a variable" start_image --env WEFT_TOKEN
check "and warns" says 'not on a volume' podman logs weft
hides_token() { podman logs weft >"$work/said" 2>&1 && ! grep -F "$WEFT_TOKEN" "$work/said"; }
check "the token is not in its log" hides_token
run_image --detach --cap-add NET_ADMIN --env WEFT_TOKEN >/dev/null || true
check "the next container has lost that member, and the used token does not let it in" within 30 says event=ready podman logs weft
check "so it is not healthy" refuses 'not ready' podman exec weft /usr/lib/weft/health
podman rm --all --force >/dev/null || true

# shellcheck shell=bash
# The index's image for arm64. Podman unpacks it here, and the emulated machine starts its entrypoint with those files as the root.

# shellcheck source=/dev/null
source "$repository/packaging/test/release-parts/arm64-machine.sh"
require_founder
require_arm_machine
unpacks() {
    local image
    image=$(podman pull --quiet --arch arm64 "oci-archive:$(echo "$downloads"/*.oci.tar)") &&
        says arm64 podman image inspect --format '{{.Architecture}}' "$image" &&
        mke2fs -q -F -t ext4 -O ^has_journal -E nodiscard -d "$(podman image mount "$image")" "$work/arm-image.raw" &&
        podman image unmount "$image" && podman rmi "$image"
}
check "Podman finds the image for arm64 in the index" unpacks
starts() {
    invite | on_arm root 'set -e; mkdir -p /run/box/image /run/box/upper /run/box/work /run/box/root; cd /run/box
        blockdev --flushbufs /dev/vdb; mount -o ro /dev/vdb image; modprobe overlay
        mount -t overlay overlay -o lowerdir=image,upperdir=upper,workdir=work root; cat >root/token
        systemd-run --unit box -p RootDirectory=/run/box/root -p MountAPIVFS=yes -E PATH=/usr/sbin:/usr/bin -E WEFT_TOKEN_FILE=/token \
            unshare --uts sh -c "hostname armbox; exec /usr/bin/tini -s -- /usr/lib/weft/entrypoint"'
}
check "its entrypoint starts" starts
is_reached() { within 900 pings old armbox &>/dev/null || { on_arm root 'journalctl -u box -o cat -n 20'; false; }; }
check "it joins, and is reached by name" is_reached
fits() { says event=ready on_arm root 'journalctl -u box -o cat' && ! grep -F 'does not fit' "$work/said"; }
check "its archive of classes fits" within 120 fits
on_arm root 'systemctl stop box; ip link del wg0; nft flush ruleset' || true

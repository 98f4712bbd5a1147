# shellcheck shell=bash
# The container image of ./run release: a small Debian with its security updates, and the files of the tarball. It is written in the
# OCI layout directly, so that no container engine is needed to make it.

image_packages=iproute2,nftables,wireguard-tools,wireguard-go,netbase,tini

fill_image() { # folder
    local tree=$1 updates=$root/$release_work/updates
    download_for "$root/$systems/image" "$updates" "bookworm bookworm-security" upgrade --with-new-pkgs
    as_root cp -a "$systems/image" "$tree"
    as_root cp -r "$updates" "$tree/tmp"
    as_root cp -RP "$release_work/tarball/root/usr" "$tree"
    as_root install -t "$tree/usr/lib/weft" packaging/image/{entrypoint,health}
    # The archives of classes only fit a jar whose time stays as it was, and the layer gives every file the commit's time.
    as_root unshare --mount --pid --fork --mount-proc="$tree/proc" chroot "$tree" \
        env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive sh -ec "
            find /tmp/updates -name '*.deb' -exec apt-get --yes install {} +
            touch -d @$seconds /usr/lib/weft/*.jar
            /usr/lib/weft/prepare
            rm -rf /usr/lib/weft/install /usr/lib/weft/steps /tmp/* /dev/* /var/cache/apt/* /var/lib/apt/lists/* /var/log/* \
                /usr/share/locale/* /usr/share/man/* /usr/share/info/* /etc/hostname /etc/resolv.conf"
    dpkg-query --admindir="$tree/var/lib/dpkg" --show --showformat='${Package}\t${Version}\t${Architecture}\n' \
        >"$release_work/image-packages"
}

add_blob() { # layout, media type; stores standard input, and prints its descriptor
    local hash
    cat >"$1/blob"
    read -r hash _ < <(sha256sum "$1/blob")
    mv "$1/blob" "$1/blobs/sha256/$hash"
    jq -n --arg type "application/vnd.oci.image.$2" --arg hash "$hash" --argjson size "$(stat -c %s "$1/blobs/sha256/$hash")" \
        '{mediaType: $type, digest: "sha256:\($hash)", $size}'
}

make_image() {
    local tree=$release_work/image layout=$release_work/oci name=localhost/weft:latest hash layer config manifest
    fill_image "$tree"
    mkdir -p "$layout/blobs/sha256"
    as_root tar --create --sort=name --mtime="@$seconds" --numeric-owner -C "$tree" . >"$release_work/layer.tar"
    read -r hash _ < <(sha256sum "$release_work/layer.tar")
    layer=$(gzip -n <"$release_work/layer.tar" | add_blob "$layout" layer.v1.tar+gzip)
    # No volume is declared: the engine would make an anonymous one, which the next container does not get either.
    config=$(jq -n --arg architecture "$architecture" --arg version "$version" --arg hash "$hash" --argjson seconds "$seconds" '{
        os: "linux", architecture: ({armhf: "arm", armel: "arm", i386: "386", ppc64el: "ppc64le"}[$architecture] // $architecture),
        created: ($seconds | todate), history: [{created: ($seconds | todate), created_by: "./run release"}],
        rootfs: {type: "layers", diff_ids: ["sha256:\($hash)"]},
        config: {
            Entrypoint: ["/usr/bin/tini", "--", "/usr/lib/weft/entrypoint"], Env: ["PATH=/usr/sbin:/usr/bin"],
            Healthcheck: {Test: ["CMD", "/usr/lib/weft/health"], Interval: 10000000000, StartPeriod: 60000000000},
            Labels: {"org.opencontainers.image.title": "weft", "org.opencontainers.image.version": $version}}}' |
        add_blob "$layout" config.v1+json)
    manifest=$(jq -n --argjson config "$config" --argjson layer "$layer" \
        '{schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", $config, layers: [$layer]}' |
        add_blob "$layout" manifest.v1+json)
    jq --arg name "$name" '{schemaVersion: 2, manifests: [.annotations = {"org.opencontainers.image.ref.name": $name}]}' \
        <<<"$manifest" >"$layout/index.json"
    echo '{"imageLayoutVersion": "1.0.0"}' >"$layout/oci-layout"
    # Docker's own index to the same blobs.
    jq -n --arg name "$name" --argjson config "$config" --argjson layer "$layer" 'def blob: "blobs/" + (.digest | sub(":"; "/"));
        [{Config: ($config | blob), RepoTags: [$name], Layers: [$layer | blob]}]' >"$layout/manifest.json"
    archive -C "$layout" blobs index.json manifest.json oci-layout >"$downloads/weft-$version-$architecture.oci.tar"
    cp packaging/image/compose.yaml "$downloads"
}

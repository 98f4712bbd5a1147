# shellcheck shell=bash
# ./run release: what a download page holds, in target/release.

source "$root/tools/base.sh"
source "$root/tools/package.sh"
source "$root/tools/image.sh"

downloads=target/release
release_work=target/release-work
release_check_seconds=1200

# A step runs where a failing command does not end the shell. These steps are long, so they get a shell of their own in which it does.
strictly() { # function, arguments…
    bash -euo pipefail -c "$(declare -p root minimum_java version seconds architecture packages systems downloads release_work; declare -f)"'; "$@"' \
        run "$@"
}

archive() { # tar's arguments: the same files make the same bytes
    tar --create --sort=name --mtime="@$seconds" --owner=0 --group=0 --numeric-owner "$@"
}

# The packages' files for this architecture, with a Java runtime that holds the modules the jars use.
make_tarball() {
    local name=weft-$version-linux-$architecture each modules libc
    local folder=$release_work/$name
    local home=$folder/root/usr/lib/weft
    mkdir -p "$folder/root"
    for each in "$packages"/*.deb; do dpkg-deb --extract "$each" "$folder/root"; done
    rm -r "$folder/root/usr/share/lintian"
    for each in "$home"/*.native; do
        find "$each" -mindepth 1 -maxdepth 1 ! -name "$architecture" -exec rm -r {} +
        ln -s "$architecture" "$each/here"
    done
    modules=$(for each in "$home"/*.jar; do
        "$JAVA_HOME/bin/jdeps" --multi-release "$minimum_java" --ignore-missing-deps --print-module-deps "$each"
    done | paste -sd ,)
    # Elliptic curves are found as a service, which jdeps does not see.
    "$JAVA_HOME/bin/jlink" --add-modules "$modules,jdk.crypto.ec" --strip-java-debug-attributes --no-header-files --no-man-pages \
        --output "$home/runtime"
    # Debian's build of Java keeps its licence outside the modules.
    [[ -e $home/runtime/legal/java.base/LICENSE ]] ||
        cat "$JAVA_HOME/docs/copyright" /usr/share/common-licenses/GPL-2 >"$home/runtime/legal/java.base/LICENSE"
    "$JAVA_HOME/bin/java" -version 2>"$home/runtime/legal/BUILD"
    command install -D -m 644 -t "$folder/steps" packaging/debian/weft.{preinst,postinst,prerm,postrm}
    for each in "$folder"/steps/*; do mv "$each" "$folder/steps/${each##*.}"; done
    cp packaging/tarball/install LICENSE "$folder"
    cp -r "$folder"/{install,steps} "$home"
    libc=$(grep -raoh 'GLIBC_2\.[0-9]*' "$home"/{runtime/bin,*.native} "$home"/runtime/lib/{server,libjava.so,libjli.so,libn*.so} |
        sort -uV | tail -n 1)
    echo "$architecture with glibc ${libc#*_} or newer" >"$folder/platform"
    echo "$version" >"$folder/version"
    archive --mode=u+w,go=rX -C "$release_work" "$name" | gzip -n >"$downloads/$name.tar.gz"
    mv "$folder" "$release_work/tarball"
}

# In CycloneDX. A property of each component says which downloads contain it.
make_bill_of_materials() {
    local home=$release_work/tarball/root/usr/lib/weft java each
    java=$(sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$home/runtime/release")
    {
        for each in "$home"/weft{,-chat}.jar; do libraries_of "$each"; done | LC_ALL=C sort -u |
            jq -R 'split("\t") | {type: "library", group: .[0], name: .[1], version: .[2], author: .[5],
                purl: "pkg:maven/\(.[0])/\(.[1])@\(.[2])", licenses: [{license: {id: .[3]}}], hashes: [{alg: "SHA-256", content: .[4]}],
                in: "packages, tarball, image"}'
        jq -n --arg version "$java" '{type: "platform", name: "openjdk", $version, purl: "pkg:generic/openjdk@\($version)",
            licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}], in: "tarball, image"}'
        jq -R 'split("\t") | {type: "library", name: .[0], version: .[1],
            purl: "pkg:deb/debian/\(.[0] | @uri)@\(.[1] | @uri)?arch=\(.[2])&distro=debian-12", in: "image"}' "$release_work/image-packages"
    } | jq -s --arg version "$version" '{bomFormat: "CycloneDX", specVersion: "1.5", version: 1,
        metadata: {component: {type: "application", name: "weft", $version, licenses: [{license: {id: "Apache-2.0"}}]}},
        components: map(.properties = [{name: "weft:contained-in", value: .in}] | del(.in))}' >"$downloads/weft-$version.cdx.json"
}

make_apt_folder() {
    mkdir "$downloads/apt"
    cp "$packages"/*.deb "$downloads/apt"
    (cd "$downloads/apt" && apt-ftparchive packages . | sed 's,^Filename: \./,Filename: ,' >Packages)
    apt-ftparchive -o APT::FTPArchive::Release::Origin=Weft -o APT::FTPArchive::Release::Label=Weft release "$downloads/apt" \
        >"$release_work/Release"
}

sign_downloads() {
    local key=${WEFT_SIGNING_KEY:-}
    if [[ -z $key ]]; then
        key="Weft trial key, not for publishing"
        GNUPGHOME=$(mktemp -d)
        export GNUPGHOME
        trap 'gpgconf --kill gpg-agent; rm -rf "$GNUPGHOME"' EXIT
        gpg --batch --passphrase '' --quick-generate-key "$key" ed25519 sign never
    fi
    gpg --local-user "$key" --digest-algo SHA512 --clearsign --output "$downloads/apt/InRelease" "$release_work/Release"
    gpg --armor --export-options export-minimal --export "$key" >"$downloads/apt/weft.asc"
    (cd "$downloads" && find . -type f -printf '%P\n' | LC_ALL=C sort | xargs -d '\n' sha256sum) >"$release_work/SHA256SUMS"
    mv "$release_work/SHA256SUMS" "$downloads"
    gpg --local-user "$key" --armor --detach-sign "$downloads/SHA256SUMS"
}

check_release() {
    local work tail_lines=60 missing=() pair
    require_fresh_systems
    for pair in podman:podman runc:runc ansible-playbook:ansible-core; do
        command -v "${pair%%:*}" >/dev/null || missing+=("${pair#*:}")
    done
    ((${#missing[@]} == 0)) || install_programs "${missing[@]}"
    work=$(mktemp -d)
    # shellcheck disable=SC2064 # the folder's name as it is now
    trap "as_root rm -rf '$work'; give_back" EXIT
    step "Trying the downloads on fresh machines" release-check "the failed checks stand above, all in $logs/release-check.log" \
        as_root unshare --net --mount --pid --fork --kill-child --mount-proc timeout "$release_check_seconds" \
        packaging/test/release "$root/$base" "$root/$downloads" "$work"
    tail -n 1 "$logs/release-check.log"
}

release() { # nothing, or --check: then tries the downloads on booted machines
    local version seconds architecture base
    [[ $# -eq 0 || $* == --check ]] || fail "release knows one option, --check"
    require_root
    require_packaging_tools apt-ftparchive:apt-utils gpg:gpg gpg-agent:gpg-agent jq:jq
    if [[ -n ${WEFT_SIGNING_KEY:-} ]] && ! gpg --list-secret-keys -- "$WEFT_SIGNING_KEY" >/dev/null 2>&1; then
        fail "gpg has no secret key \"$WEFT_SIGNING_KEY\"" "set WEFT_SIGNING_KEY to one that 'gpg --list-secret-keys' shows"
    fi
    require_system image bookworm "$image_packages"
    package
    read -r version seconds < <(package_version)
    architecture=$(dpkg --print-architecture)
    as_root rm -rf "$downloads" "$release_work"
    mkdir -p "$downloads" "$release_work"
    step "Making the tarball" tarball "see the lines above" strictly make_tarball
    step "Making the image" image "see the lines above; the security updates need a network" strictly make_image
    step "Making the bill of materials" bill "see the lines above" strictly make_bill_of_materials
    step "Making the apt folder" apt-folder "see the lines above" strictly make_apt_folder
    step "Signing" signing "see the lines above" strictly sign_downloads
    as_root rm -rf "$release_work"
    give_back
    find "$downloads" -type f | sort
    [[ -n ${WEFT_SIGNING_KEY:-} ]] ||
        say "These are signed with a trial key that no longer exists. To publish them, set WEFT_SIGNING_KEY to a key of your gpg."
    (($# == 0)) || check_release
}

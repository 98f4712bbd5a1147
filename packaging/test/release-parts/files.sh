# shellcheck shell=bash
# What can be seen without installing anything.

is_signed() { gpgv --keyring "$downloads/weft.gpg" "$downloads"/SHA256SUMS{.asc,} && env --chdir="$downloads" sha256sum --check SHA256SUMS; }
check "the checksums are signed, and right" is_signed
check "the page gives the fingerprint of that key" \
    says "$(sed -n 's/.*id="fingerprint">\([0-9A-F]*\)<.*/key \1/p' "$work/page.html" | grep . || echo 'no fingerprint')" is_signed
check "the bill of materials names libraries, Java and Debian's packages" \
    jq -e '["jna", "jline-reader", "openjdk", "nftables"] - [.components[].name] == []' "$downloads"/*.cdx.json
check "the Maven folder has the library with its sources and Javadoc" \
    ls "$downloads"/maven/dev/weft/weft-controlplane/*/*{.pom,-sources.jar,-javadoc.jar}
links_lead_somewhere() {
    local link
    for link in $(grep -o 'href="[^"#:]*"' "$work/page.html" | cut -d '"' -f 2); do curl -fsSI "$site/$link" || return; done
    [[ -n ${link:-} ]]
}
check "each link of the page leads to a file" links_lead_somewhere
check "the page names the tarballs' Java" grep -qE 'OpenJDK [0-9]+\.[0-9]+\.[0-9]+' "$work/page.html"
names_needed_glibc() {
    local each needed
    needed=$(for each in "$downloads"/weft-*-linux-*.tar.gz; do tar -xOf "$each" --wildcards --no-wildcards-match-slash '*/platform'; done |
        grep -o 'glibc .*' | sort -V | tail -n 1)
    for each in "$work/page.html" "$repository/docs/2-start/installing.md"; do grep -F "systemd and ${needed:?}" "$each" || return; done
}
check "the page and the manual name the glibc that the tarballs' binaries need" names_needed_glibc
is_honest() {
    ! grep -qE '^[a-z]+=\s*$' "$repository/packaging/publisher" && ! gpg --homedir "$work" --show-keys "$downloads/weft.gpg" | grep -q trial ||
        grep -q 'not for publication' "$work/page.html"
}
check "without a publisher or a key, it says that it is not for publication" is_honest

# With a key of its own, which was made two years ago to last one, and an apt that keeps all its files in a folder of its own.
renews_expired_key() (
    local folder=$work/renewal made fingerprint
    mkdir -p "$folder"/{apt,lists/partial} && mkdir -m 700 "$folder/gpg" && cd "$folder" || exit
    export GNUPGHOME=$folder/gpg WEFT_SIGNING_KEY=renewed
    trap 'gpgconf --kill gpg-agent' EXIT
    # shellcheck source=/dev/null
    source "$repository/tools/publisher.sh"
    updates() {
        apt-get -o Dir::State::Lists="$folder/lists" -o Dir::Cache="$folder" -o Dir::Etc::SourceList="$folder/weft.list" \
            -o Dir::Etc::SourceParts=- -o APT::Sandbox::User="$(id -un)" --error-on=any update
    }
    made=$(date -d '2 years ago' +%s)
    gpg --batch --faked-system-time "$made" --passphrase '' --quick-generate-key renewed ed25519 sign 1y &&
        gpg --batch --passphrase '' --quick-generate-key mirror ed25519 sign never &&
        publisher_key >installed.asc && gpg --armor --export mirror | tee mirror.asc >mirror.before || exit
    fingerprint=$(gpg --with-colons --list-keys renewed | awk -F : '$1 == "fpr" { print $10 }')
    gpg --batch --faked-system-time "$((made + 60))" --quick-set-expire "$fingerprint" 30m && key_expires_within_a_year &&
        gpg --batch --quick-set-expire "$fingerprint" 3y && ! key_expires_within_a_year && publisher_key >packed.asc || exit
    touch apt/Packages
    printf 'Date: %s\nSHA256:\n %s 0 Packages\n' "$(LC_ALL=C date -uR)" "$(sha256sum <apt/Packages | cut -d ' ' -f 1)" |
        gpg --local-user renewed --clearsign >apt/InRelease || exit
    echo "deb [signed-by=$folder/installed.asc] file:$folder/apt ./" >weft.list
    ! updates && "$repository/agent/src/main/dist/renew-key" packed.asc installed.asc && updates &&
        "$repository/agent/src/main/dist/renew-key" packed.asc mirror.asc && cmp mirror.asc mirror.before
)
check "a key that expires is warned of, and a package renews it and no other" renews_expired_key

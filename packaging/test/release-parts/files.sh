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

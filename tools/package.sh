# shellcheck shell=bash
# ./run package: the Debian packages, made by debhelper over what the build made.

source "$root/tools/publisher.sh"
source "$root/tools/native.sh"
source "$root/tools/manual.sh"

packages=target/packages

times_of_changes() { # reads paths; the time of a deletion is that of the folder which is left
    local path
    while IFS= read -rd '' path; do
        until stat -c %Y -- "$path" 2>/dev/null; do path=$(dirname -- "$path"); done
    done
}

# One that grows with each commit: 0.3.0~git20261219181500.04f476e2. A clone asks git; an archive has the commit's time and
# hash written into packaging/version. What is changed since then adds its own time. Where the poms name a release, "+git"
# sorts after it, and ./run release sets plain_version to get that name itself.
package_version() { # prints: version, seconds since 1970
    local base seconds hash changed
    base=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' pom.xml)
    read -r seconds hash <packaging/version
    if [[ -e .git ]]; then
        command -v git >/dev/null || install_programs git >&2
        printf '[safe]\n\tdirectory = *\n' >"$logs/gitconfig" # root may build in somebody's clone
        export GIT_CONFIG_GLOBAL=$root/$logs/gitconfig
        read -r seconds hash < <(git log -1 --format='%ct %H')
        changed=$(git status --porcelain --no-renames -z | cut -zc 4- | times_of_changes | sort -n | tail -n 1)
    elif [[ $seconds == *Format* ]]; then # copied without git's help
        changed=$(find . -name target -prune -o -type f -printf '%Ts\n' | sort -n | tail -n 1)
        seconds=$changed hash=unknown
    fi
    if [[ $base == *-SNAPSHOT ]]; then
        base=${base%-SNAPSHOT}~git
    elif [[ -n ${changed:-} || -z ${plain_version:-} ]]; then
        base+=+git
    fi
    [[ $base != *git ]] || base+="$(date -u -d "@$seconds" +%Y%m%d%H%M%S).${hash:0:8}"
    if [[ -n ${changed:-} ]]; then
        base+="+$(date -u -d "@$changed" +%Y%m%d%H%M%S)"
        seconds=$changed
    fi
    printf '%s %s\n' "$base" "$seconds"
}

require_packaging_tools() { # further ones, as command:package
    require_programs dh:debhelper zip:zip unzip:unzip dpkg-buildpackage:dpkg-dev "$@"
}

# The build knows no commit: what the program and its manual say of themselves is set to what the package is called.
tell_version() { # version, seconds, the stage
    local folder jar rest=${1:40}
    for jar in "$3"/weft{,-chat}.jar; do
        folder=$(mktemp -d "$3/manifest.XXXXXX")
        (
            cd "$folder" || exit
            "$JAVA_HOME/bin/jar" xf "$root/$jar" META-INF/MANIFEST.MF
            # No line of a manifest is longer than 72 bytes; a further one begins with a space.
            sed -i -E "s/^Implementation-Version: .*/Implementation-Version: ${1:0:40}\r${rest:+\n $rest\r}/" META-INF/MANIFEST.MF
            touch -d "@$2" META-INF/MANIFEST.MF
            TZ=UTC0 zip -qX "$root/$jar" META-INF/MANIFEST.MF
        )
        rm -r "$folder"
    done
    sed -i "1s/\"weft [^\"]*\"\$/\"weft ${1//-/\\\\-}\"/" "$3"/man/*/*.1
}

libraries_of() { # jar; prints group, artifact, version, licence, SHA-256 and authors, separated by tabs
    unzip -p "$1" META-INF/libraries.tsv
}

describe_licences() { # package, the stage
    local jar=$2/$1.jar
    mkdir -p "$2/notices/$1"
    unzip -p "$jar" META-INF/THIRD-PARTY-NOTICES.txt >"$2/notices/$1/THIRD-PARTY-NOTICES.txt" &&
        echo "notices/$1/THIRD-PARTY-NOTICES.txt" >"$2/debian/$1.docs" &&
        libraries_of "$jar" | awk -F '\t' '{ printf "  %s:%s:%s\n      %s, by %s\n", $1, $2, $3, $4, $6 }' |
        cat packaging/debian/copyright - >"$2/debian/$1.copyright"
}

# The newest section of CHANGELOG.md that says anything, without its markup and in lines as short as Debian wants them.
newest_changes() {
    awk '/^## / { if (said) exit; inside = 1; next }
        !inside || !NF { next }
        { said = 1 }
        sub(/^### /, "") { printf "\n[ %s ]", $0; next }
        sub(/^- /, "") || !/^ / { printf "\n* %s", $0; next }
        { sub(/^ +/, ""); printf " %s", $0 }' CHANGELOG.md |
        sed -E '1d; s/ \(\[[^]]*\]\([^)]*\)\)//g; s/\[([^]]*)\]\([^)]*\)/\1/g; s/\*\*//g' | tr '`' "'" |
        fold -s -w 76 | sed -E 's/ +$//; s/^[^*[]/  &/; s/^/  /; 2,$s/^  \[ /\n&/'
}

lay_out() { # version, seconds: everything that the packages hold, beside their description
    local stage=$packages/stage manual=lab/target/manual each
    rm -rf "$packages"
    mkdir -p "$stage/man/weft" "$stage/man/weft-chat"
    cp -r packaging/{debian,firewall} agent/src/main/dist/. "$jar" "$lab_jar" "$chat_jar" "$manual/completion" "$stage"
    cp -r "$built_manual" "$stage/manual"
    for each in weft weft-chat; do # beside the jar is enough
        native "$root/$stage/$each.jar" "$root/$stage/$each.native"
        (cd "$stage" && zip -qd "$each.jar" '*.so')
        describe_licences "$each" "$stage" || return
    done
    sed -i '1{/^#!/d}' "$stage"/completion/weft{,-chat} # they are read, not run
    cp "$manual"/man/weft*.1 "$stage/man/weft"
    mv "$stage"/man/weft/weft-chat*.1 "$stage/man/weft-chat"
    tell_version "$1" "$2" "$stage"
    publisher_key | tee "$packages/publisher.asc" >"$stage/publisher.asc"
    [[ ! -s $stage/publisher.asc ]] || echo "publisher.asc usr/lib/weft" >>"$stage/debian/weft.install"
    cp "$stage/systemd/weft-sysusers.conf" "$stage/debian/weft.sysusers"
    cp "$stage/systemd/weft-tmpfiles.conf" "$stage/debian/weft.tmpfiles"
    cat >"$stage/debian/changelog" <<TEXT
weft ($1) unstable; urgency=medium

$(newest_changes)

 -- $(package_maintainer)  $(LC_ALL=C date -u -d "@$2" -R)
TEXT
    awk -v line="Maintainer: $(package_maintainer)" '/^Maintainer:/ { $0 = line } 1' packaging/debian/control >"$stage/debian/control"
}

pack() { # version, seconds
    lay_out "$1" "$2" || return
    (cd "$packages/stage" && SOURCE_DATE_EPOCH=$2 dpkg-buildpackage --build=binary --unsigned-changes --no-check-builddeps)
}

# The manual is written anew whenever a file has changed, and the stage stays where packing or its check failed.
is_packed() { # version
    local each
    [[ ! -d $packages/stage && -f $packages/weft-chat_$1_all.deb ]] || return 1
    [[ $(publisher_key) == "$(cat "$packages/publisher.asc" 2>/dev/null)" ]] || return 1
    for each in "$jar" "$built_manual/index.html"; do [[ $packages/weft_$1_all.deb -nt $each ]] || return 1; done
}

package() { # nothing, or --check: says what Debian's own check finds, and whether a second run makes the same bytes
    local version seconds first check=${1:-}
    [[ $# -eq 0 || $* == --@(check|prepare) ]] || fail "package knows --check, and --prepare, which only installs the programs for that"
    require_packaging_tools ${check:+lintian:lintian}
    [[ $check != --prepare ]] || return 0
    require_build_tools
    is_built || quick_starts=false build # a build would wait for the tests that run in this checkout
    require_manual
    read -r version seconds < <(package_version)
    if [[ -n $check ]] || ! is_packed "$version"; then
        step "Packing weft $version" package "see the lines above" pack "$version" "$seconds"
    fi
    if [[ -n $check ]]; then
        first=$(sha256sum "$packages"/*.deb)
        manual >/dev/null
        step "Packing it again" package-again "see the lines above" pack "$version" "$seconds"
        [[ $(sha256sum "$packages"/*.deb) == "$first" ]] || fail "two runs made different packages" "compare them with diffoscope"
        step "Looking for what Debian would not like" lintian "mend it, or say in packaging/debian/*.lintian-overrides why it is so" \
            lintian --allow-root --fail-on error,warning "$packages"/*.deb
    fi
    rm -rf "$packages/stage" "$packages"/*.{buildinfo,changes}
    give_back
    say "Built:"
    ls "$packages"/*.deb
}

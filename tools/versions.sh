# shellcheck shell=bash
# Earlier versions as programs, built from this repository's history: the tests named MixedVersions* let them talk with today's.

# The last line of that file is the previous version.
declare -gA commit_of=()
read_versions() {
    local version commit
    while read -r version commit; do commit_of[$version]=$commit previous_version=$version; done <"$root/tools/earlier-versions"
}
read_versions

has_version() {
    [[ ! -e $root/.git ]] || require_programs git:git
    git -c "safe.directory=$root" cat-file -e "${commit_of[$1]}^{commit}" 2>/dev/null
}

# Without the linters, which these sources have passed. JDK 21 and newer need a full name in Feeds.java, which yields the same class.
unpack_version() { # name, folder, options of tar…
    git -c "safe.directory=$root" archive "${commit_of[$1]}" | tar -x -C "${@:2}" &&
        sed -i -e '/-Xplugin:ErrorProne/d' -e '/<arg>-Werror/d' -e '/<annotationProcessorPaths>/,/<\/annotationProcessorPaths>/d' \
            "$2/pom.xml" &&
        find "$2/messaging-app" -name Feeds.java \
            -exec sed -i 's/<EntryRef, Entry> eldest/<EntryRef, dev.weft.controlplane.feed.Entry> eldest/' {} +
}

build_version() { # name
    local folder=$root/target/version-$1
    local work=$folder.new
    [[ ! -x $folder/agent/src/main/dist/weft ]] || return 0
    if ! has_version "$1"; then
        [[ ${WEFT_TEST_STRICT:-} != true ]] || fail "version $1 is not in this clone's history" "'git fetch --unshallow' brings it"
        say "The tests of a network with version $1 in it are left out: that version is not in this clone's history." \
            "'git fetch --unshallow' brings it."
        return 0
    fi
    rm -rf "$work" "$folder"
    mkdir -p "$work/built"
    unpack_version "$1" "$work" --exclude='*/src/test'
    step "Building version $1 for the tests that need it" "version-$1" "compile errors stand above" \
        maven -f "$work" -pl agent -am -DskipTests -Dexec.skip=true -Dspotless.check.skip=true package
    (cd "$work" && cp --parents -r agent/src/main/dist agent/target/weft.jar messaging-app/target/weft-chat.jar built)
    mv "$work/built" "$folder"
    rm -rf "$work"
    [[ $1 == @(0.1|0.2) ]] || (step "Preparing its quick starts" "prepare-$1" "all works without, only slower" prepare_version "$folder") || true
}

# The tests start the later versions hundreds of times.
prepare_version() { # folder
    local dist=$1/${launcher%/*}
    tool native "$1/$jar" "$1/${jar%.jar}.native" && "$dist/prepare" "$1/$launcher" "$1/$jar" "$dist/classes"
}

# It runs in the background, and so may outlive a run whose own build failed.
versions() { # nothing for all, --previous, or one version
    local version wanted=("${!commit_of[@]}")
    [[ -z ${1:-} ]] || wanted=("${1/#--previous/$previous_version}")
    mkdir -p "$logs"
    exec 8>"$logs/versions.lock"
    flock 8
    for version in "${wanted[@]}"; do build_version "$version"; done
}

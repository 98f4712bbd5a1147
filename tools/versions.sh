# shellcheck shell=bash
# The previous version as a program, built from this repository's history: the tests named Mixed* let it talk with today's.

# The last line of that file is the previous version.
read -r previous_version previous_commit < <(tail -n 1 "$root/tools/earlier-versions")

has_previous_version() {
    [[ ! -e $root/.git ]] || require_programs git:git
    git -c "safe.directory=$root" cat-file -e "$previous_commit^{commit}" 2>/dev/null
}

unpack_previous_version() { # folder, options of tar…
    git -c "safe.directory=$root" archive "$previous_commit" | tar -x -C "$@"
}

build_previous_version() {
    local folder=$root/target/version-$previous_version
    local work=$folder.new
    [[ ! -x $folder/$launcher ]] || return 0
    if ! has_previous_version; then
        [[ ${WEFT_TEST_STRICT:-} != true ]] || fail "version $previous_version is not in this clone's history" "'git fetch --unshallow' brings it"
        say "The tests of a network with version $previous_version in it are left out: that version is not in this clone's history." \
            "'git fetch --unshallow' brings it."
        return 0
    fi
    rm -rf "$work" "$folder"
    mkdir -p "$work/built"
    unpack_previous_version "$work" --exclude='*/src/test'
    step "Building version $previous_version for the tests that need it" "version-$previous_version" "compile errors stand above" \
        maven -f "$work" -pl agent -am -DskipTests -Dexec.skip=true package
    (cd "$work" && cp --parents -r agent/src/main/dist agent/target/weft.jar messaging-app/target/weft-chat.jar built)
    mv "$work/built" "$folder"
    rm -rf "$work"
    (step "Preparing its quick starts" "prepare-$previous_version" "all works without, only slower" prepare_version "$folder") || true
}

# The tests start it hundreds of times.
prepare_version() { # folder
    local dist=$1/${launcher%/*}
    tool native "$1/$jar" "$1/${jar%.jar}.native" && "$dist/prepare" "$1/$launcher" "$1/$jar" "$dist/classes"
}

# It runs in the background, and so may outlive a run whose own build failed.
versions() {
    mkdir -p "$logs"
    exec 8>"$logs/versions.lock"
    flock 8
    build_previous_version
}

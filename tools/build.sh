# shellcheck shell=bash
# Builds the jars when their sources have changed.

quick_starts=true # false for those who only want the jars
lock_file=lock
sources=(pom.xml .mvn controlplane program agent lab messaging-app LICENSE packaging/notices)

sources_hash() {
    find "${sources[@]}" \( -name target -o -path '*/src/test' \) -prune -o -type f -print0 |
        LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

is_built() { # what nobody has touched since needs no closer look; the time of the last change cannot be set by hand
    [[ -f $jar && -f $lab_jar && -f $logs/built ]] || return 1
    [[ -n $(find "${sources[@]}" \( -name target -o -path '*/src/test' \) -prune -o -newercm "$logs/built" -print -quit) ]] ||
        return 0
    : >"$logs/looking"
    [[ $(<"$logs/built") == "$(sources_hash)" ]] && touch -r "$logs/looking" "$logs/built"
}

locked() { # command…: one build at a time in this checkout; what it starts does not inherit the lock
    mkdir -p "$logs"
    (
        flock -n 9 || {
            (($? == 1)) || fail "$logs/$lock_file cannot be locked" "move this clone to a file system that has locks"
            say "Another build is running in this checkout; waiting for it."
            flock 9
        }
        "$@" 9>&-
    ) 9>"$logs/$lock_file"
}

maven() { mvn -B -Dstyle.color=never "$@"; }

build_jar() {
    local hash
    if ! is_built; then
        : >"$logs/building" # what is changed from now on is looked at the next time
        hash=$(sources_hash)
        step "Building (the first time also fetches libraries)" build \
            "compile errors stand above; for anything about downloads: is this machine online?" \
            maven -pl lab -am -Dmaven.test.skip=true package
        printf '%s\n' "$hash" >"$logs/built"
        touch -r "$logs/building" "$logs/built"
    fi
    prepare_quick_starts
}

prepare_quick_starts() {
    if $quick_starts && [[ ! -f $archive || ! -f $chat_archive || $jar -nt $archive || $lab_jar -nt $archive ]]; then
        (step "Preparing quick starts" prepare "all works without, only slower" prepare_jars) || true
    fi
}

# What Java would else do at each start: unpack libraries, parse classes. Without it everything works, only slower.
prepare_jars() {
    local dist=${launcher%/*}
    tool native "$root/$jar" "$root/${jar%.jar}.native" &&
        tool native "$root/$chat_jar" "$root/${chat_jar%.jar}.native" &&
        "$dist/prepare" "$launcher" "$jar" "$dist/classes" &&
        "$dist/prepare" "$chat_launcher" "$chat_jar" "$dist/classes"
}

build() {
    require_build_tools
    locked build_jar
}

# A run under sudo must not leave build folders that their owner cannot write to. The systems for containers keep their owners,
# which end up in the image.
give_back() {
    ((EUID == 0)) && [[ -n ${SUDO_UID:-} ]] || return 0
    find . -path './target/container/*' -type d ! -name '*.mirror' -prune -o \
        \( -name target -o -path '*/target/*' \) -exec chown -h --reference=pom.xml {} + 2>/dev/null || true
}

# Maven says only what went wrong, Surefire says which tests ran and how they ended.
quiet=(
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn
    -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.surefire=info
)

# The simulators and the benches are not part of the jars, and use fakes from the tests.
compile_tool() { # module
    build
    locked step "Compiling the $1" "$1-compile" "see the compile errors above" \
        maven -T 2 -pl "$1" -am test-compile
    give_back
}

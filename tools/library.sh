# shellcheck shell=bash
# ./run library: does today's Java library keep what each release has promised?

source "$root/tools/versions.sh"

paths=tools/library/target
unpacked=target/library
quick_java=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1)

unpack_library() { # version
    local parts=(controlplane/pom.xml controlplane/src/main/java)
    has_version "$1" || fail "version $1 is not in this clone's history" "'git fetch --unshallow' brings it"
    mapfile -t -O 2 parts < <(git -c "safe.directory=$root" ls-tree --name-only "${commit_of[$1]}" examples/membership/src)
    mkdir -p "$unpacked/$1"
    git -c "safe.directory=$root" archive "${commit_of[$1]}" "${parts[@]}" | tar -x -C "$unpacked/$1"
}

compare_releases() { # folders
    "$JAVA_HOME/bin/java" "${quick_java[@]}" -cp "$(<"$paths/japicmp.path")" tools/library/Comparison.java "$(<"$paths/compile.path")" "$@"
}

# A program without a descriptor gets the least one, which names the library alone.
build_program() { # folder of sources, module; leaves the classes in $unpacked/MODULE.class-path and .module-path
    local files descriptor=$1/module-info.java javac=("$JAVA_HOME/bin/javac" "${quick_java[@]/#/-J}" -proc:none -encoding UTF-8)
    mapfile -t files < <(find "$1" -name '*.java' ! -name module-info.java)
    if [[ ! -f $descriptor ]]; then
        descriptor=$unpacked/module-info.java
        echo "module $2 { requires weft.controlplane; }" >"$descriptor"
    fi
    rm -rf "$unpacked/$2".*-path
    "${javac[@]}" -cp "$(<"$paths/compile.path")" -d "$unpacked/$2.class-path" "${files[@]}" &&
        "${javac[@]}" -p "$(<"$paths/compile.path")" -d "$unpacked/$2.module-path" "$descriptor" "${files[@]}"
}

run_program() { # class-path or module-path, module, class, a line that it must print, arguments…
    local said how=(-cp "$unpacked/$2.$1:$(<"$paths/runtime.path")" "$3")
    [[ $1 == class-path ]] || how=(-p "${how[1]}" --add-modules ALL-MODULE-PATH -m "$2/$3")
    if ! said=$(timeout 120 "$JAVA_HOME/bin/java" "${quick_java[@]}" "${how[@]}" "${@:5}" 2>&1) || ! grep -qxF -- "$4" <<<"$said"; then
        printf '%s\n' "${said//token */token …}" "$3 failed on the ${1/-/ }, or did not print \"$4\"."
        return 1
    fi
}

try_dependent() {
    local way
    build_program tools/library/dependent dependent || return
    for way in class-path module-path; do run_program "$way" dependent dependent.Main "ran with SQLite" || return; done
}

try_example() { # version
    local way port
    build_program "$unpacked/$1/examples/membership/src/main/java" example || return
    for way in class-path module-path; do
        while port=$((20000 + RANDOM % 10000)) && grep -qs "$(printf ':%04X ' "$port")" /proc/net/udp{,6}; do :; done
        run_program "$way" example example.Presence "members: ann alive" found "$unpacked/$1/$way" ann "127.0.0.1:$port" \
            <<<"invite members leave" || return
    done
}

check_library() {
    local version versions way_out="bring back what is missing: docs/3-how-to/library.md says what programs may rely on"
    mapfile -t versions < <(cut -d ' ' -f 1 tools/earlier-versions)
    rm -rf "$unpacked"
    for version in "${versions[@]}"; do unpack_library "$version"; done
    step "Building the library (the first time also fetches japicmp)" library-build \
        "compile errors stand above; for anything about downloads: is this machine online?" \
        maven -Plibrary -pl tools/library -am -Dmaven.test.skip=true "-Dweft.version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' pom.xml)" package
    step "Comparing it with versions ${versions[0]} to ${versions[-1]}" library-comparison "$way_out" compare_releases "${versions[@]/#/$unpacked/}"
    step "Building a program of version 0.1" library-program "$way_out" \
        build_program controlplane/src/test/resources/dev/weft/controlplane/contract-0.1/elsewhere elsewhere
    step "Running a program that uses the dependencies of version 0.6" library-program "$way_out" try_dependent
    for version in "${versions[@]}"; do
        [[ ! -d $unpacked/$version/examples ]] || step "Running the example of version $version" library-program "$way_out" try_example "$version"
    done
}

library() {
    (($# == 0)) || fail "library takes no options"
    require_build_tools
    trap give_back EXIT
    locked check_library
}

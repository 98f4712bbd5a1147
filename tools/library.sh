# shellcheck shell=bash
# ./run library: does today's Java library keep what the last release has promised?

source "$root/tools/versions.sh"

paths=tools/library/target
unpacked=target/library
on_purpose=tools/library/broken-on-purpose.txt
quick_java=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1)

unpack_library() {
    has_previous_version || fail "version $previous_version is not in this clone's history" "'git fetch --unshallow' brings it"
    rm -rf "$unpacked"
    mkdir -p "$unpacked"
    git -c "safe.directory=$root" archive "$previous_commit" \
        controlplane/pom.xml controlplane/src/main/java examples/membership/src | tar -x -C "$unpacked"
}

compare_library() {
    "$JAVA_HOME/bin/java" "${quick_java[@]}" -cp "$(<"$paths/japicmp.path")" tools/library/Comparison.java \
        "$(<"$paths/compile.path")" "$unpacked" "$on_purpose"
}

# The example has no descriptor, so it gets the least one, which names the library alone.
build_example() {
    local files javac=("$JAVA_HOME/bin/javac" "${quick_java[@]/#/-J}" -proc:none -encoding UTF-8)
    mapfile -t files < <(find "$unpacked/examples" -name '*.java')
    echo "module example { requires weft.controlplane; }" >"$unpacked/module-info.java"
    "${javac[@]}" -cp "$(<"$paths/compile.path")" -d "$unpacked/class-path" "${files[@]}" &&
        "${javac[@]}" -p "$(<"$paths/compile.path")" -d "$unpacked/module-path" "$unpacked/module-info.java" "${files[@]}"
}

run_example() { # class-path or module-path
    local said port wanted="members: ann alive" how=(-cp "$unpacked/$1:$(<"$paths/runtime.path")" example.Presence)
    [[ $1 == class-path ]] || how=(-p "${how[1]}" --add-modules ALL-MODULE-PATH -m example/example.Presence)
    while port=$((20000 + RANDOM % 10000)) && grep -qs "$(printf ':%04X ' "$port")" /proc/net/udp{,6}; do :; done
    if ! said=$(timeout 120 "$JAVA_HOME/bin/java" "${quick_java[@]}" "${how[@]}" found "$unpacked/$1.state" ann "127.0.0.1:$port" \
        <<<"invite members leave" 2>&1) || ! grep -qxF -- "$wanted" <<<"$said"; then
        printf '%s\n' "${said//token */token …}" "The example failed on the ${1/-/ }, or did not print \"$wanted\"."
        return 1
    fi
}

try_example() {
    build_example && run_example class-path && run_example module-path
}

check_library() {
    local way_out="bring back what is missing: docs/3-how-to/library.md says what programs may rely on"
    unpack_library
    step "Building the library (the first time also fetches japicmp)" library-build \
        "compile errors stand above; for anything about downloads: is this machine online?" \
        maven -Plibrary -pl tools/library -am -Dmaven.test.skip=true "-Dweft.version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' pom.xml)" package
    step "Comparing it with version $previous_version" library-comparison "$way_out. A deliberate break goes into $on_purpose" compare_library
    step "Running the example of version $previous_version" library-program "$way_out" try_example
}

library() {
    (($# == 0)) || fail "library takes no options"
    require_build_tools
    trap give_back EXIT
    locked check_library
}

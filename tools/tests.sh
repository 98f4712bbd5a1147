# shellcheck shell=bash
# ./run test: runs the tests, and checks that they leave nothing behind.

lab_folders() {
    local place
    for place in /run/weft-lab/*/; do
        [[ ! -d $place ]] || printf '%s\n' "$place"
    done
}

# Every process that the tests start carries the mark in its environment, whoever its parent is by now.
# A lab's folder that was there before (of a lab that lost its power, say) is nothing of theirs.
left_over() { # mark, the labs' folders of before
    local place
    for place in /proc/[0-9]*/environ; do
        if grep -qzsxF "WEFT_TEST_RUN=$1" "$place"; then
            printf 'process %s\n' "$(tr '\0' ' ' 2>/dev/null <"${place%environ}cmdline" | cut -c 1-100)"
        fi
    done
    while read -r place; do
        grep -qxF "$place" <<<"$2" && continue
        grep -qzsxF "WEFT_LAB_FOLDER=${place%/}" /proc/[0-9]*/environ || printf 'folder %s\n' "$place"
    done < <(lab_folders)
}

needs_old_versions() { # options of Maven; a pattern may select any class
    [[ "$*" != *-Dtest=* || "$*" == *MixedVersions* || "$*" == *-Dtest=*[*?!%]* ]]
}

build_for_tests() { # options of Maven
    if ! needs_old_versions "$@"; then
        build_jar
        return
    fi
    tool versions 2>"$logs/versions.log" &
    local builder=$! code=0
    build_jar
    wait "$builder" || code=$?
    cat "$logs/versions.log" >&2
    return "$code"
}

run_tests() { # mark, options of Maven
    local mark=$1 code=0
    shift
    WEFT_TEST_RUN=$mark maven -ntp "${quiet[@]}" verify "$@" </dev/null || code=$?
    sources_hash >"$logs/built"
    return "$code"
}

quick_tests() {
    local code=0 started=$SECONDS
    require_build_tools
    # The optimising compiler costs more than it saves in so short a run.
    locked maven -ntp -T 2 "${quiet[@]}" -DexcludedGroups=lab,soak,slow -Dspotless.check.skip=true \
        -Dtest.javaOptions=-XX:TieredStopAtLevel=1 -Dsimulator.seeds=15 "$@" test </dev/null || code=$?
    ((code == 0)) || fail "tests failed after $((SECONDS - started)) s (Maven's exit code $code)" \
        "the report of each test is in */target/surefire-reports"
    say "The quick tests passed in $((SECONDS - started)) s; ./run test runs all."
}

tests() {
    local code=0 started=$SECONDS mark=$$.$RANDOM tries left before
    if [[ ${1:-} == --quick ]]; then
        shift
        quick_tests "$@"
        return
    fi
    if ((EUID != 0)); then
        require_root
        say "The lab's tests make network namespaces: going on as root."
        exec sudo env "PATH=$PATH" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} ${CI:+"CI=$CI"} "$root/run" test "$@"
    fi
    require_build_tools
    require_lab_tools
    require_browser
    require_test_programs
    trap give_back EXIT
    locked build_for_tests "$@"
    say "Testing with $("$JAVA_HOME/bin/java" -version 2>&1 | head -n 1)"
    before=$(lab_folders)
    locked run_tests "$mark" "$@" || code=$?
    for ((tries = 0; tries < 5; tries++)); do
        left=$(left_over "$mark" "$before")
        [[ -n $left ]] || break
        sleep 1
    done
    ((code == 0)) || fail "tests failed after $((SECONDS - started)) s (Maven's exit code $code)" \
        "the report of each test is in */target/surefire-reports"
    if [[ -n $left ]]; then
        say "$left"
        fail "the tests left this behind" "./run lab down takes a lab away"
    fi
    say "All tests passed in $((SECONDS - started)) s; nothing was left over."
}

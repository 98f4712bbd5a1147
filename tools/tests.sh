# shellcheck shell=bash
# ./run test: runs the tests, and checks that they leave nothing behind.

# How many labs run side by side. With 1, no test runs beside another.
jobs=${WEFT_TEST_JOBS:-3}
reports=target/test-reports
all_tests='*Test'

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

compile_tests() { # options of Maven
    step "Compiling the tests" test-compile "mend the errors above; ./run format mends the layout" maven -T 2 test-compile "$@"
}

build_for_tests() { # options of Maven
    local builder code=0
    if needs_old_versions "$@"; then
        tool versions 2>"$logs/versions.log" &
        builder=$!
    fi
    build_jar
    compile_tests "$@"
    [[ -n ${builder:-} ]] || return 0
    wait "$builder" || code=$?
    cat "$logs/versions.log" >&2
    return "$code"
}

# Surefire announces every module, also those in which a pass has nothing to run.
without_banners() { sed -uE 's/\x1b\[0m//g; /^\[INFO\] *(-*|T E S T S|Results:|Tests run: 0, .*)$/d'; }

# A test that fails does not fail its pass; a JVM that crashes does. Each JVM takes one class after the other.
pass() { # name, how many JVMs, an expression of JUnit tags, patterns of classes, options of Maven
    local name=$1 forks=$2 tags=$3 classes=$4 started=$SECONDS
    shift 4
    local folder=$reports/$name code=0
    mkdir -p "$folder"
    # A job in the background would otherwise ignore Ctrl-C.
    env --default-signal=INT nice -n "${niceness:-0}" mvn -B -Dstyle.color=never -ntp "${quiet[@]}" -Ptest-pass "$@" \
        "-Dtest.pass=$name" "-DforkCount=$forks" "-Dgroups=$tags" -DexcludedGroups= ${classes:+"-Dtest=$classes"} test </dev/null |
        tee "$folder/maven.log" | without_banners || code=$?
    say "The pass \"$name\" took $((SECONDS - started)) s."
    if ((code != 0)); then
        printf '%s\n' "the pass \"$name\" broke off; $folder/maven.log says why" >"$folder/broken"
        sed -n '/Crashed tests:/{n;s/^\[ERROR\] /     crashed: /p;}' "$folder/maven.log" | sort -u >>"$folder/broken"
    elif grep -qE '<<< (FAILURE|ERROR)!' "$folder/maven.log" && [[ -z $(summary failed "$folder") ]]; then
        printf '%s\n' "a test failed in the pass \"$name\", but no report says so; see $folder/maven.log" >"$folder/broken"
    fi
}

# The optimising compiler would only take the processors from the agents, and the tests themselves mostly wait.
lab_pass() { pass "$@" -Dtest.javaOptions=-XX:TieredStopAtLevel=1; }

simulator_pass() { # options of Maven
    niceness=19 pass simulator 1 '!lab & !soak' "$all_tests,!dev/weft/controlplane/**/*,!dev/weft/program/**/*,!dev/weft/chat/**/*" \
        -pl simulator -am "$@"
}

# The simulators run in virtual time, so they can live on what the labs leave of the processors. Tests that assert real time run alone.
all_passes() { # options of Maven
    local processors simulator
    processors=$(nproc)
    ((processors <= jobs)) || processors=$jobs
    pass unit "$processors" '!lab & !soak' "$all_tests,!dev/weft/simulator/**/*" "$@"
    simulator_pass "$@" &
    simulator=$!
    ((jobs > 1)) || wait "$simulator"
    lab_pass lab-chat-page "$processors" 'lab & !timing & !soak' "$all_tests,!dev/weft/agent/**/*,!dev/weft/lab/**/*" "$@"
    lab_pass lab-agent "$jobs" 'lab & !timing & !soak' "$all_tests,!dev/weft/chat/**/*" -pl lab -am "$@"
    wait "$simulator"
    lab_pass lab-timing 1 'lab & timing & !soak' "$all_tests" "$@"
}

selected_passes() { # options of Maven, among them -Dtest, -Dgroups or -DexcludedGroups
    local option wanted="" unwanted=soak
    for option; do
        case $option in
            -Dgroups=?*) wanted=" & (${option#*=})" ;;
            -DexcludedGroups=*) unwanted=${option#*=} ;;
        esac
    done
    wanted+=${unwanted:+" & !($unwanted)"}
    pass unit 1 "!lab${wanted//,/|}" "" "$@"
    lab_pass lab 1 "lab${wanted//,/|}" "" "$@"
}

summary() { "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp lab/target/test-classes dev.weft.house.RunSummary "$@"; }

# The tests of a lab depend on each other's state, so the whole class runs again, with the machine to itself.
second_try() { # options of Maven
    local failed
    failed=$(summary failed "$reports"/lab*)
    [[ -n $failed ]] || return 0
    say "Once more, alone: $failed"
    lab_pass second-try 1 'lab & !soak' "${failed//.//}" "$@"
}

# Maven's own last lines are advice about Maven; these say what became of the tests.
conclude() { # seconds
    local lines code=0 broken
    lines=$(summary verdict "$reports" "$1") || code=$?
    broken=$(find "$reports" -name broken -exec cat {} +)
    say "The reports, and what each class printed, are in $reports."
    if [[ -n $broken ]]; then
        say "$(sed '$d' <<<"$lines")" # without the verdict, which knows only the tests that were reported
        fail "$broken"
    fi
    say "$lines"
    return "$code"
}

quick_tests() { # options of Maven
    local started=$SECONDS
    compile_tests "$@"
    rm -rf "$reports"
    # The optimising compiler costs more than it saves in so short a run.
    pass quick 1 '!lab & !soak & !slow' "" -T 2 -Dtest.javaOptions=-XX:TieredStopAtLevel=1 -Dsimulator.seeds=15 "$@"
    say "These were the quick tests; ./run test runs all."
    conclude $((SECONDS - started))
}

run_tests() { # options of Maven
    local started=$SECONDS tries left before
    build_for_tests "$@"
    say "Testing with $("$JAVA_HOME/bin/java" -version 2>&1 | head -n 1)"
    rm -rf "$reports"
    before=$(lab_folders)
    local -x WEFT_TEST_RUN=$$.$RANDOM
    if [[ " $*" =~ \ -D(test|groups|excludedGroups)= ]]; then selected_passes "$@"; else all_passes "$@"; fi
    second_try "$@"
    export -n WEFT_TEST_RUN
    for ((tries = 0; tries < 5; tries++)); do
        left=$(left_over "$WEFT_TEST_RUN" "$before")
        [[ -n $left ]] || break
        sleep 1
    done
    [[ -z $left ]] || printf 'the tests left this behind (./run lab down takes a lab away):\n%s\n' "$left" >"$reports/broken"
    conclude $((SECONDS - started))
}

tests() {
    [[ $jobs =~ ^[1-9][0-9]?$ ]] || fail "WEFT_TEST_JOBS is \"$jobs\"" "set it to a number from 1 to 99"
    if [[ ${1:-} == --quick ]]; then
        shift
        require_build_tools
        locked quick_tests "$@"
        return
    fi
    if ((EUID != 0)); then
        require_root
        say "The lab's tests make network namespaces: going on as root."
        exec sudo env "PATH=$PATH" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} ${CI:+"CI=$CI"} "WEFT_TEST_JOBS=$jobs" "$root/run" test "$@"
    fi
    require_build_tools
    require_lab_tools
    require_browser
    require_test_programs
    trap give_back EXIT
    locked run_tests "$@"
}

# shellcheck shell=bash
# ./run test: runs the tests, and checks that they leave nothing behind.

# How many labs run side by side. With 1, no test runs beside another.
jobs=${WEFT_TEST_JOBS:-4}
reports=target/test-reports
all_tests='*Test'

# The lab tests that take longest, in the order in which they start. A class that is not named here starts after them.
longest=(ProductWalkLabTest HostMatrixLabTest DecisionsLabTest LostMachineLabTest ConsoleLabTest AccessWalkLabTest HomeRouterLabTest OrdinaryHostsLabTest RoutesLabTest RoutePathsLabTest
    SecondVpnLabTest MixedVersionsUpgradeLabTest FailClosedLabTest NestedRelayLabTest PortMappingLabTest PublicEndpointLabTest ChatLabTest
    RulesLabTest ChatFailuresLabTest ExitLabTest GuestsLabTest BrokenFeatureLabTest RenamedInterfaceLabTest TcpLabTest NatLabTest
    ChatDayLabTest AlertsLabTest PlaneSwapLabTest ChatPageLabTest AgentDownLabTest PacketSizeLabTest FullDiskLabTest RelayedPairLabTest
    MixedVersionsLabTest MixedTrustLabTest ResolverLabTest PrometheusLabTest LabPageLabTest AgentPageTest FloatingAddressLabTest
    GuestFileLabTest RelayChangeLabTest OnDemandNamespaceTest ReconcilerNamespaceTest CopiedDiskLabTest OwnNetworkLabTest
    OtherRoutesLabTest MovedExitLabTest)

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

lint_scripts() {
    grep -rlIZE --exclude-dir=target --exclude-dir=.git -m 1 '^(#!.*[/ ](ba)?sh|# shellcheck shell=.*)$' . |
        while IFS= read -rd '' file; do
            ! head -n 1 "$file" | grep -qE '^(#!|# shellcheck)' || printf '%s\0' "$file"
        done | xargs -0 shellcheck --severity=warning
}

beside_the_build() { # options of Maven
    step "Checking the scripts" shellcheck "mend the warnings above" lint_scripts
    ! needs_old_versions "$@" || (tool versions)
    step "Checking the layout" layout "./run format mends it" maven spotless:check "$@"
}

# The compiler keeps only one processor busy, so the other one does what need not wait for it.
build_for_tests() { # options of Maven
    local others archives code=0
    beside_the_build "$@" 2>"$logs/beside.log" &
    others=$!
    quick_starts=false build_jar
    prepare_quick_starts 2>"$logs/archives.log" &
    archives=$!
    compile_tests -Dspotless.check.skip=true "$@"
    wait "$archives"
    wait "$others" || code=$?
    cat "$logs/archives.log" "$logs/beside.log" >&2
    return "$code"
}

# Surefire announces every module, also those in which a pass has nothing to run.
without_banners() { sed -uE 's/\x1b\[0m//g; /^\[INFO\] *(-*|T E S T S|Results:|Tests are skipped.|Tests run: 0, .*)$/d'; }

# What a pass starts Maven with. Linux shares the processors among sessions first (autogroups), and each agent of a lab has one of its own,
# so a low priority takes a session, too. Ctrl-C does not reach that session, but ends its parent.
runner=()
idle_session=(setsid --fork --wait setpriv --pdeathsig TERM
    sh -c '[ ! -w /proc/self/autogroup ] || echo 19 >/proc/self/autogroup; exec "$@"' sh chrt --idle 0)

# A test that fails does not fail its pass; a JVM that crashes does. Each JVM takes one class after the other.
pass() { # name, how many JVMs, an expression of JUnit tags, patterns of classes, options of Maven
    local name=$1 forks=$2 tags=$3 classes=$4 started=$SECONDS
    shift 4
    local folder=$reports/$name code=0
    mkdir -p "$folder"
    # A job in the background would otherwise ignore Ctrl-C.
    env --default-signal=INT "${runner[@]}" mvn -B -Dstyle.color=never -ntp "${quiet[@]}" -Ptest-pass "$@" \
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

test_classes() { find "$@" -path '*/src/test/java/*' -name '*Test.java' | sed 's,.*/src/test/java/,,; s,\.java$,,; s,/,.,g' | sort; }

# Surefire starts the classes by the times in this file; these stand for the ranks in $longest.
write_order() {
    test_classes agent messaging-app lab | awk -F . -v longest="${longest[*]}" '
        BEGIN { count = split(longest, names, " "); for (rank in names) time[names[rank]] = count - rank + 1 }
        { print "1," time[$NF] + 1 "," $0 }' >lab/target/.surefire-order
}

# The module lab runs the lab tests of agent and messaging-app with its own, so that they share one queue.
# The optimising compiler would only take the processors from the agents, and the tests themselves mostly wait.
lab_pass() {
    write_order
    pass "$@" -Plab-pool -pl lab -am -Dtest.javaOptions=-XX:TieredStopAtLevel=1
}

unit_pass() { # options of Maven
    local forks
    forks=$(nproc)
    ((forks <= jobs)) || forks=$jobs
    pass unit "$forks" '!lab & !soak' "$all_tests,!dev/weft/simulator/**/*" "$@"
}

simulator_pass() { # options of Maven
    local runner=("${idle_session[@]}")
    pass simulator 1 '!lab & !soak' "$all_tests,!dev/weft/controlplane/**/*,!dev/weft/program/**/*,!dev/weft/chat/**/*" \
        -pl simulator -am "$@"
}

# The passes divide the tests by module, package and tag, and what falls between them must not go unnoticed.
check_that_all_ran() {
    local missing
    missing=$(
        comm -23 <(test_classes ./*/src) <(sed -n 's/.*\] Running \([A-Za-z0-9.]*\).*/\1/p' "$reports"/*/maven.log | sort -u)
        grep -rlF --include='*.java' '@Tag("lab")' ./*/src/test | grep -vE '^\./(agent|messaging-app|lab)/' || true
    )
    [[ -z $missing ]] || printf 'no pass of tools/tests.sh ran the tests of:\n%s\n' "$missing" >>"$reports/broken"
}

# The labs leave the unit tests too little of the processors to meet their deadlines, so those go first. The simulators run in virtual
# time, and get a processor only while nothing else wants it. That is all that runs beside the tests that assert real time.
all_passes() { # options of Maven
    local simulator
    simulator_pass "$@" &
    simulator=$!
    ((jobs > 1)) || wait "$simulator"
    unit_pass "$@"
    lab_pass lab "$jobs" 'lab & !timing & !soak' "$all_tests" "$@"
    lab_pass lab-timing 1 'lab & timing & !soak' "$all_tests" "$@"
    wait "$simulator"
    check_that_all_ran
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
    lab_pass lab 1 "lab${wanted//,/|}" "" -Dlab.long=true "$@"
}

summary() { "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp lab/target/test-classes dev.weft.house.RunSummary "$@"; }

# The tests of a lab depend on each other's state, so the whole class runs again, with the machine to itself.
second_try() { # options of Maven
    local failed
    failed=$(summary failed "$reports"/lab*)
    [[ -n $failed ]] || return 0
    say "Once more, alone: $failed"
    lab_pass second-try 1 'lab & !soak' "${failed//.//}" -Dlab.long=true "$@"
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
    [[ -z $left ]] || printf 'the tests left this behind (./run lab down takes a lab away):\n%s\n' "$left" >>"$reports/broken"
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
    tool hosts
    command -v shellcheck >/dev/null || install_programs shellcheck
    trap give_back EXIT
    locked run_tests "$@"
}

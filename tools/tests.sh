# shellcheck shell=bash
# ./run test: chooses the tests, runs them, and checks that they leave nothing behind.

source "$root/tools/manual.sh"
source "$root/tools/passes.sh"

# How many labs run side by side. With 1, no test runs beside another.
jobs=${WEFT_TEST_JOBS:-4}
all_tests='*Test'
short_seeds=15
long_forms=(-Dlab.long=true -Dlab.large=true -Dlab.routers=true -Dlab.absenceSeconds=300 -Dlab.accessEpisodes=1
    -Dlab.nginx=../target/nginx/usr/sbin/nginx)

tests_usage() {
    cat <<'TEXT'
Usage: ./run test [--quick | --all | --rest | --long | --pass NAME | --prepare | --record] [-D…]

Without an option it runs the short tests: the quick unit tests, the simulators with few seeds, and real packets for each
main job. Where no lab can be made, it runs the others and says so.

  --quick          the short tests without the lab; they need no root
  --all            also the slow tests, with browsers, firewalls and the previous version;
                   -Dlab.long=true adds the longest labs 
  --rest           what --all has beyond the short tests
  --long           only the classes that have a long form, in that form
  --pass NAME      one pass of --all: unit, simulator, lab or lab-timing; -Dtest narrows it
  --prepare        only fetches the programs, and builds the previous version, that --all needs
  --record         only writes the times of the last run's classes, and of the last gate's steps, into tools/test-times
  -Dtest=NAME,…    these classes, one at a time
  -D…              other options of Maven; -Dsimulator.seed=N repeats one seed of the simulators

  WEFT_TEST_JOBS=1         runs no test beside another
  WEFT_TEST_STRICT=true    fails where a test would be left out for want of a lab, a program or an earlier version

For example: ./run test -Dtest=PlannerTest
TEXT
}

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

# Whether the source of a test that will run may match. Only plain names of classes are looked up; a pattern may select any.
may_run() { # a regular expression
    local name
    case $tier in
        short | quick) return 1 ;;
        selected | pass) [[ $selection =~ ^[A-Za-z0-9,#+]+$ ]] || return 0 ;;
        *) return 0 ;;
    esac
    for name in ${selection//,/ }; do
        grep -rqE --include="${name%%#*}.java" "$1" ./*/src/test && return
    done
    return 1
}

classes_with_long_forms() {
    grep -rlE --include='*Test.java' '@LongForm|Repeats\.of|"lab\.(long|large|routers|nginx)"' ./*/src/test |
        sed 's,.*/,,; s,\.java$,,' | paste -sd ,
}

runs_long_forms() { [[ $tier == selected || ${options[*]} == *-Dlab.long=true* ]]; }

# It is a long form, and the only test that needs its programs.
runs_https_lab() {
    runs_long_forms && [[ -z $only_pass || $only_pass == lab ]] && may_run HttpsLab
}

build_versions_for_tests() {
    ! may_run EarlierVersion || tool versions
}

# The compiler keeps only one processor busy, so the other one does what need not wait for it.
build_for_tests() { # options of Maven
    local versions archives code=0
    build_versions_for_tests 2>"$logs/versions.log" &
    versions=$!
    quick_starts=false build_jar
    prepare_quick_starts 2>"$logs/archives.log" &
    archives=$!
    step "Compiling the tests" test-compile "mend the errors above" maven -T 2 test-compile "$@"
    wait "$archives"
    wait "$versions" || code=$?
    cat "$logs/archives.log" "$logs/versions.log" >&2
    return "$code"
}

unit_forks() { echo $(($(nproc) < jobs ? $(nproc) : jobs)); }

# No other test runs beside the lab, so that it meets its deadlines on a slow one too. There is no second try.
short_passes() { # options of Maven
    # The optimising compiler costs more than it saves in so short a run.
    pass quick "$(unit_forks)" '!lab & !soak & !slow' "" -Dtest.javaOptions=-XX:TieredStopAtLevel=1 "-Dsimulator.seeds=$short_seeds" "$@"
    ! $has_lab || lab_pass smoke 1 smoke "$all_tests" "$@"
}

long_pass() { # its name, options of Maven
    local name=$1 tags='!soak' classes=${selection:-$all_tests}
    shift
    if [[ $tier == rest ]]; then
        tags+=' & (slow | seeded | lab) & !smoke'
        set -- "-Dsimulator.from=$((short_seeds + 1))" "$@"
    fi
    case $name in
        unit) pass unit "$(unit_forks)" "!lab & $tags" "$classes,!dev/weft/simulator/**/*" -Dtest.javaOptions=-XX:TieredStopAtLevel=1 "$@" ;;
        simulator)
            pass simulator "$(unit_forks)" "!lab & $tags" "$classes,!dev/weft/controlplane/**/*,!dev/weft/program/**/*,!dev/weft/chat/**/*" \
                -pl simulator -am "$@"
            ;;
        lab) lab_pass lab "$jobs" "lab & !timing & $tags" "$classes" "$@" ;;
        lab-timing) lab_pass lab-timing 1 "lab & timing & $tags" "$classes" "$@" ;;
    esac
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

# Surefire is silent about a class whose tags keep it out of a pass.
check_that_the_named_ran() {
    local name
    for name in ${selection//,/ }; do
        [[ ! $name =~ ^[A-Za-z0-9]+$ ]] || grep -qE "\] Running .*\.$name\b" "$reports/$only_pass/maven.log" ||
            echo "$name has no test in the pass \"$only_pass\"" >>"$reports/broken"
    done
}

# The labs leave the unit tests too little of the processors to meet their deadlines, so those go first. The simulators run in virtual
# time, and get a processor only while nothing else wants it. That is all that runs beside the tests that assert real time.
all_passes() { # options of Maven
    local simulator
    (runner=("${idle_session[@]}") && long_pass simulator "$@") &
    simulator=$!
    ((jobs > 1)) || wait "$simulator"
    long_pass unit "$@"
    long_pass lab "$@"
    long_pass lab-timing "$@"
    wait "$simulator"
    if [[ $tier == all || -d $reports/smoke ]]; then
        check_that_all_ran
    elif [[ $tier == rest ]]; then
        say "The short tests have not run on these sources, so whether every class ran was not checked."
    fi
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
    pass unit 1 "!lab${wanted//,/|}" "" -Dlab.long=true "$@"
    ! $has_lab || lab_pass lab 1 "lab${wanted//,/|}" "" -Dlab.long=true "$@"
}

# The tests of a lab depend on each other's state, so the whole class runs again, with the machine to itself.
second_try() { # options of Maven
    local failed
    compgen -G "$reports/lab*" >/dev/null || return 0
    failed=$(summary failed "$reports"/lab*)
    [[ -n $failed ]] || return 0
    say "Once more, alone: $failed"
    [[ $tier != selected ]] || set -- -Dlab.long=true "$@"
    lab_pass second-try 1 'lab & !soak' "${failed//.//}" "$@"
}

say_what_is_left_out() {
    ((${#obstacle[@]} == 0)) || printf '%s\n' "Left out: the tests in a lab, so no real agent, tunnel or packet is tried." \
        "  Cause: ${obstacle[0]}." "  Remedy: ${obstacle[1]}." >&2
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
    [[ $tier != @(short|quick) ]] || say "These were the $tier tests; ./run test --all adds the slow ones."
    say_what_is_left_out
    return "$code"
}

# After the short tests of the same sources, the verdict on the rest covers both, and can tell whether a class ran in neither.
clear_reports() {
    if [[ $tier == rest && -d $reports/smoke && -z $(find ./*/src -newercm "$reports/quick" -print -quit) ]]; then
        say "The result will include the short tests, which have run on these sources."
        find "$reports" -mindepth 1 -maxdepth 1 ! -name quick ! -name smoke -exec rm -r {} +
    else
        rm -rf "$reports"
    fi
}

run_tests() { # options of Maven
    local started=$SECONDS tries left before
    build_for_tests "$@"
    say "Testing with $("$JAVA_HOME/bin/java" -version 2>&1 | head -n 1)"
    clear_reports
    before=$(lab_folders)
    local -x WEFT_TEST_RUN=$$.$RANDOM
    case $tier in
        short | quick) short_passes "$@" ;;
        all | rest | long) all_passes "$@" ;;
        pass)
            long_pass "$only_pass" "$@"
            check_that_the_named_ran
            ;;
        selected) selected_passes "$@" ;;
    esac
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

read_test_options() { # sets tier, only_pass, selection and options
    while (($# > 0)); do
        case $1 in
            --quick | --all | --rest | --long | --pass | --prepare | --record)
                [[ $tier == short ]] || fail "--$tier and $1 exclude each other" "./run test --help says what each runs"
                tier=${1#--}
                ;;&
            --pass)
                only_pass=${2:-}
                [[ $only_pass == @(unit|simulator|lab|lab-timing) ]] || fail "--pass needs one of: unit, simulator, lab, lab-timing"
                shift
                ;;
            --long) selection=${selection:-$(classes_with_long_forms)} options=("${long_forms[@]}" "${options[@]}") ;;
            --quick | --all | --rest | --prepare | --record) ;;
            --help | -h) tests_usage; exit ;;
            -Dtest=*) selection=${1#*=} options+=("$1") ;;
            [A-Z]*Test) fail "a class needs an option" "./run test -Dtest=$1" ;;
            *) options+=("$1") ;;
        esac
        shift
    done
    [[ $tier == @(quick|pass) || ! " ${options[*]}" =~ \ -D(test|groups|excludedGroups)= ]] || tier=selected
}

tests() {
    local tier=short only_pass="" selection="" options=() has_lab=false
    [[ $jobs =~ ^[1-9][0-9]?$ ]] || fail "WEFT_TEST_JOBS is \"$jobs\"" "set it to a number from 1 to 99"
    [[ ${WEFT_TEST_STRICT:-false} == @(true|false) ]] || fail "WEFT_TEST_STRICT is \"$WEFT_TEST_STRICT\"" "set it to true or false"
    read_test_options "$@"
    if [[ $tier == record ]]; then
        require_build_tools
        record_times
        return
    fi
    if [[ $tier != quick ]] && can_make_lab; then
        restart_as_root test "$@"
        has_lab=true
    elif [[ $tier != quick && ($tier != @(short|selected) || ${WEFT_TEST_STRICT:-} == true) ]]; then
        fail "no lab can be made: ${obstacle[0]}" "${obstacle[1]}; ./run test --quick needs no lab"
    fi
    say_what_is_left_out
    require_build_tools
    if $has_lab && may_run '"(lab|slow)"|@WithLab|Test extends'; then
        require_browser
        require_manual_tools
        require_test_programs
        tool hosts
        [[ ${options[*]} != *-Dlab.containers=@(all|*recent_docker)* ]] || recent_docker
        # It is only unpacked, as its package would begin to serve.
        [[ ${options[*]} != *target/nginx/* || -x target/nginx/usr/sbin/nginx ]] || unpack_programs nginx nginx
        if runs_https_lab; then https_programs; fi
    fi
    trap give_back EXIT
    if [[ $tier == prepare ]]; then build_versions_for_tests; else locked run_tests "${options[@]}"; fi
}

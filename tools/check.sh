# shellcheck shell=bash
# ./run check: everything that has to pass before a release, with the long forms of the tests.

long_forms=(-Dplanted.all=true -Dsimulator.seeds=300 -Dlab.absenceSeconds=300 -Dlab.chatRepeats=5 -Dlab.walkSteps=120 -Dwalk.seeds=1000
    -Dproduct.seeds=300 -Dlaws.seeds=300 -Daccess.seeds=8 -Dlab.accessEpisodes=3 -Dlab.long=true -Dlab.productRounds=6 -Dlab.journeyMoves=40
    -Dlab.nginx=../target/nginx/usr/sbin/nginx -Dlab.large=true -Dsimulator.runners=25000 -Dlab.routers=true
    -Ddrill.all=true -Dlab.truthSteps=20 -Dtheft.seeds=40)
long_labs=(ProductWalkLabTest AccessWalkLabTest LostMachineLabTest RestoredKeysLabTest AlertsLabTest ChatFailuresLabTest AgentDownLabTest
    RendezvousLabTest AcceptingRouterLabTest RegainedAccessLabTest TheftWalkLabTest)

check_parts=()
declare -gA areas_of=() arguments_of=()

add_part() { # name, the areas that it reads besides the product, arguments of ./run
    check_parts+=("$1")
    areas_of[$1]=$2 arguments_of[$1]=${*:3}
}

only() { local IFS=,; echo "-Dtest=$*"; } # patterns of classes
all_but() { only '*Test' "${@/#/!}"; }

add_part lint everything lint
add_part test-unit everything test --pass unit
add_part test-simulator "tests simulator" test --pass simulator "$(all_but 'Planted*Test' ProductWalkTest ChurnTest)"
add_part test-planted "tests simulator" test --pass simulator "$(only 'Planted*Test')"
add_part test-walks "tests simulator" test --pass simulator "$(only ProductWalkTest ChurnTest)"
add_part walk tests walk --minutes 35
add_part test-manual "tests guides pages packaging" test --pass lab "$(only ManualInBrowserTest)"
add_part test-lab "tests guides" test --pass lab "$(all_but ManualInBrowserTest "${long_labs[@]}")"
add_part test-lab-long "tests guides" test --pass lab "$(only "${long_labs[@]}")"
add_part test-lab-timing "tests guides" test --pass lab-timing
add_part matrix "tests guides" test -Dtest=HostMatrixLabTest -Dlab.matrix=all
add_part matrix-bystanders "tests guides" test -Dtest=BystandersLabTest -Dlab.bystanders=all
add_part matrix-containers "tests guides" test -Dtest=ContainerMatrixLabTest -Dlab.containers=all
add_part soak-mesh "tests simulator" soak "$(all_but ChatSimulatorTest)"
add_part soak-chat "tests simulator" soak "$(only ChatSimulatorTest)"
add_part fuzz tests fuzz
add_part library tests library
add_part demo "" demo
add_part planes "" demo --planes
add_part observe pages observe --check
add_part fresh everything fresh
add_part package "packaging guides pages" package --check
add_part container "packaging guides pages container" container
add_part boot "packaging container" container --boot
add_part evening "packaging container" container --evening
add_part ansible "packaging ansible" ansible --steps 15
add_part release-amd64 "packaging guides pages ansible release" release --check files install upgrade image
add_part release-arm64 "packaging release" release --check arm64 arm64-image
add_part release-arm64-upgrade "packaging release" release --check arm64-upgrade
add_part vm-faults "packaging vm" vm rule upgrade restart kill reboot power-cut drift rotate-key taken-port loss pause clock
add_part vm-paths "packaging vm" vm throughput beyond rp-filter networkd relay tcp revoke
add_part vm-cable "packaging vm" vm --one cable
add_part vm-rendezvous "tests packaging vm" vm --one rendezvous
add_part vagrant "packaging ansible vm vagrant" vagrant
for each in commands agent reconcile rules endurance; do add_part "bench-$each" "tests simulator bench" bench "$each"; done

# A file that no line names counts as the product, which every part reads.
find_area() { # path; sets area
    case $1 in
        examples/* | tools/library*) area=tests ;;
        */pom.xml | packaging/notices/* | */src/main/*.md) area=product ;;
        bench/* | tools/bench.sh) area=bench ;;
        simulator/* | tools/soak.sh | tools/simulate.sh) area=simulator ;;
        agent/src/test/systemd/* | packaging/test/readme | packaging/test/evening | tools/container.sh) area=container ;;
        */src/test/* | docs/*/vectors/* | tools/tests.sh | tools/passes.sh | tools/hosts.sh | tools/fuzz.sh | tools/walk.sh) area=tests ;;
        docs/2-start/* | docs/3-how-to/*) area=guides ;; # lab tests type their commands
        docs/* | *.md) area=pages ;;
        ansible/* | tools/ansible.sh) area=ansible ;;
        vagrant/* | tools/vagrant*) area=vagrant ;;
        packaging/test/release* | packaging/page/* | packaging/image/* | packaging/tarball/* | tools/release*) area=release ;;
        packaging/* | tools/package.sh | tools/manual.sh | tools/base.sh | tools/machines.sh | tools/vm/image) area=packaging ;;
        tools/vm*) area=vm ;;
        .ci/* | .github/* | tools/lint* | tools/jdk.sh | tools/fresh* | tools/check.sh | tools/test-times) area=other ;;
        *) area=product ;;
    esac
}

arguments_for() { # part
    if [[ $1 == test-* ]]; then echo "${arguments_of[$1]} ${long_forms[*]}"; else echo "${arguments_of[$1]}"; fi
}

inputs_hash() { # part
    local file area
    {
        arguments_for "$1"
        find . \( -name target -o -name .git -o -name .vagrant \) -prune -o -type f -printf '%P\0' | LC_ALL=C sort -z |
            while IFS= read -rd '' file; do
                find_area "$file"
                [[ ${areas_of[$1]} != everything && " product ${areas_of[$1]} " != *" $area "* ]] || printf '%s\0' "$file"
            done | xargs -0 sha256sum
    } | sha256sum
}

check_usage() {
    local part
    printf '%s\n' 'Usage: ./run check [--continue] [PART…]' '' \
        '--continue leaves out each part that has passed since the last change to a file that it reads.' \
        'The first word of a name, such as test or vm, stands for all parts that begin with it.' '' 'Parts, all by default:'
    for part in "${check_parts[@]}"; do printf '  %-22s ./run %s\n' "$part" "${arguments_of[$part]}"; done
    printf '\n%s\n' "The parts of test also get: ${long_forms[*]}" | fold -s -w 130
}

# It is only unpacked, as its package would begin to serve.
require_nginx() {
    [[ -x target/nginx/usr/sbin/nginx ]] || unpack_programs nginx nginx
}

# The record of a part that has passed holds the hash of what it checked, and its line of the results.
record_of() { printf '%s\n' "$logs/check-$1.passed"; }

has_passed() { [[ -f $(record_of "$1") && $(head -n 1 "$(record_of "$1")") == "$(inputs_hash "$1")" ]]; }

choose_parts() { # a part's name or its first word; adds to parts
    local part before=${#parts[@]}
    for part in "${check_parts[@]}"; do [[ $1 != "$part" && $1 != "${part%%-*}" ]] || parts+=("$part"); done
    ((${#parts[@]} > before)) || fail "check has no part \"$1\"" "./run check --help lists them"
}

# A part that fails does not stop the others: one run shows everything that stands before a release.
check() { # --continue, parts…
    local part parts=() continues=false arguments started hash log result results=() failed=()
    for part; do
        case $part in
            --help | -h) check_usage; return ;;
            --continue) continues=true ;;
            *) choose_parts "$part" ;;
        esac
    done
    ((${#parts[@]} > 0)) || parts=("${check_parts[@]}")
    restart_as_root check "$@"
    export WEFT_TEST_STRICT=true
    trap give_back EXIT
    [[ " ${parts[*]} " != *" test-lab"* ]] || require_nginx
    for part in "${parts[@]}"; do
        if ! $continues || ! has_passed "$part"; then rm -f "$(record_of "$part")"; fi
    done
    for part in "${parts[@]}"; do
        if has_passed "$part"; then
            say "The part \"$part\" has passed before."
            results+=("$(tail -n 1 "$(record_of "$part")")  (in an earlier run)")
            continue
        fi
        read -ra arguments <<<"$(arguments_for "$part")"
        # The seeds of the walks are drawn here, so that the second try of a failed walk repeats it.
        [[ $part != test-lab* ]] || arguments+=("-Dlab.productSeed=$RANDOM" "-Dlab.walkSeed=$RANDOM" "-Dlab.journeySeed=$RANDOM")
        started=$SECONDS hash=$(inputs_hash "$part") log=$logs/check-$part.log result=passed
        (step "./run ${arguments[*]}" "check-$part" "the other parts go on" "$root/run" "${arguments[@]}") ||
            result=FAILED failed+=("$part")
        if [[ $result == passed ]] && grep -q '^Passed with flakes' "$log"; then
            sed -n '/^Flakes (/,$p' "$log" >&2
            result="passed with flakes"
        fi
        results+=("$(printf '  %-22s %-18s %5d s  %s' "$part" "$result" $((SECONDS - started)) "$log")")
        [[ $result == FAILED ]] || printf '%s\n' "$hash" "${results[-1]}" >"$(record_of "$part")"
    done
    printf '%s\n' "The parts of the check:" "${results[@]}" >&2
    ((${#failed[@]} == 0)) || fail "these parts failed: ${failed[*]}" "./run check ${failed[*]} runs them again"
}

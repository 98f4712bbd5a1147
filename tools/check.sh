# shellcheck shell=bash
# ./run check: everything that has to pass before a release, in three tiers.

tiers=(ordinary rare searches)
declare -gA about_tier=(
    [ordinary]="what an ordinary change can break; the default"
    [rare]="due once for each version, and when what they try has changed"
    [searches]="many seeds or inputs; what they find becomes a quick test"
)
check_parts=()
declare -gA tier_of=() inputs_of=() command_of=()

add_part() { # tier, name, the paths whose change voids it, command…
    check_parts+=("$2")
    tier_of[$2]=$1 inputs_of[$2]=$3 command_of[$2]=${*:4}
}

define_parts() {
    local each code=agent/src/main/java/dev/weft/agent cores="controlplane/src messaging-app/src/main/java simulator"
    local agent="*/pom.xml controlplane/src/main program/src/main agent/src/main" labs="lab/src/main tools/hosts.sh"
    local product="$agent messaging-app/src/main" world="$agent agent/src/test controlplane/src/test"
    local packages="*/pom.xml agent/src/main/dist packaging tools/package.sh tools/base.sh tools/machines.sh"
    local downloads="$packages tools/release* tools/runtime.sh tools/image.sh tools/native.sh"
    local hosts="$code/firewall $code/kernel $code/os $code/reconcile $code/routing $labs lab/src/test/resources"
    local matrix=lab/src/test/java/dev/weft/lab

    add_part ordinary gate . .ci/run
    add_part ordinary long "*/pom.xml */src docs/2-start docs/3-how-to tools/tests.sh" ./run test --long
    add_part ordinary planes "$product $labs" ./run demo --planes
    add_part ordinary observe "$product $labs docs/6-understand/observed.md" ./run observe --check
    add_part ordinary boot "$agent $packages tools/container.sh" ./run container --boot
    add_part ordinary evening "$product $packages tools/container.sh" ./run container --evening
    add_part ordinary installed "$agent $packages docs" ./run container --page
    add_part ordinary vm "$agent $packages tools/vm*" ./run vm
    for each in commands agent history reconcile rules; do add_part ordinary "bench-$each" "$agent bench" ./run bench "$each"; done

    add_part rare fresh "*/pom.xml run tools/prerequisites.sh tools/build.sh tools/install.sh tools/fresh*" ./run fresh
    add_part rare ansible "ansible tools/ansible.sh $code/cli/inventory $packages" ./run ansible
    add_part rare vagrant "vagrant ansible tools/vagrant* tools/vm/image" ./run vagrant
    add_part rare release-amd64 "$downloads" ./run release --check files install upgrade image
    add_part rare release-arm64 "$downloads tools/vm/image" ./run release --check arm64 arm64-image arm64-upgrade
    add_part rare matrix-hosts "$hosts $matrix/Host* $matrix/Bystander* $matrix/Container*" ./run test --pass lab \
        -Dtest=HostMatrixLabTest,BystandersLabTest,ContainerMatrixLabTest -Dlab.long=true \
        -Dlab.matrix=all -Dlab.bystanders=all -Dlab.containers=all
    add_part rare matrix-nats "$code/path $code/endpoint $code/tcp $labs" ./run bench matrix
    add_part rare drill "$code/diagnosis $code/finding" ./run test -Dtest=LossDrillTest -Ddrill.all=true
    add_part rare planted simulator ./run test --pass simulator '-Dtest=Planted*Test' -Dplanted.all=true
    add_part rare endurance "*/pom.xml agent/src/main/dist $code/daemon" ./run bench endurance

    add_part searches walk-life "$world" ./run walk --minutes 35
    add_part searches walk-world "$world" ./run test --pass unit -Dtest=AccessWalkTest,ConvergenceTest \
        -Dlab.long=true -Daccess.seeds=24 -Dwalk.seeds=1000
    add_part searches walk-cores "$cores" ./run test --pass simulator '-Dtest=*SimulatorTest,ChurnTest,LawsTest' \
        -Dsimulator.seeds=300 -Dsimulator.runners=25000 -Dlaws.seeds=300
    add_part searches walk-labs "$product lab" ./run test --pass lab \
        -Dtest=AccessWalkLabTest,ForwardingWalkLabTest,RegainedAccessLabTest,ChatFailuresLabTest -Dlab.long=true \
        -Dlab.walkSteps=120 -Dlab.forwardingDraws=100 -Dlab.accessEpisodes=3 -Dlab.chatRepeats=5
    add_part searches walk-timed "$product lab" ./run test --pass lab-timing -Dtest=TruthLabTest,JourneyLabTest -Dlab.long=true \
        -Dlab.truthSteps=20 -Dlab.journeyMoves=40
    add_part searches soak "$cores" ./run soak
    add_part searches fuzz "$world" ./run fuzz
}
define_parts

# The root's pom has the version, so a new version voids every part.
inputs_hash() { # part
    {
        echo "${command_of[$1]}"
        # shellcheck disable=SC2086 # a list of patterns
        find pom.xml ${inputs_of[$1]} \( -name target -o -name .git -o -name .vagrant \) -prune -o -type f -print0 |
            LC_ALL=C sort -zu | xargs -0 sha256sum
    } | sha256sum
}

check_usage() {
    local tier part
    printf '%s\n' 'Usage: ./run check [--continue] [TIER | PART…]' '' \
        '--continue leaves out each part that has passed since the last change to what it tries.' \
        'The first word of a name, such as bench or walk, stands for all parts that begin with it.' \
        "Before a release: ./run check --continue ${tiers[*]}"
    for tier in "${tiers[@]}"; do
        printf '\n%s: %s\n' "$tier" "${about_tier[$tier]}"
        for part in "${check_parts[@]}"; do
            [[ ${tier_of[$part]} != "$tier" ]] || printf '  %-18s %s\n' "$part" "${command_of[$part]}"
        done
    done
}

# The record of a part that has passed holds the hash of what it checked, and its line of the results.
record_of() { printf '%s\n' "$logs/check-$1.passed"; }

has_passed() { [[ -f $(record_of "$1") && $(head -n 1 "$(record_of "$1")") == "$(inputs_hash "$1")" ]]; }

choose_parts() { # a tier, a part's name or its first word; adds to parts
    local part before=${#parts[@]}
    for part in "${check_parts[@]}"; do
        case $1 in "$part" | "${part%%-*}" | "${tier_of[$part]}") parts+=("$part") ;; esac
    done
    ((${#parts[@]} > before)) || fail "check has no part \"$1\"" "./run check --help lists them"
}

say_what_is_due() {
    local part due=()
    for part in "${check_parts[@]}"; do [[ ${tier_of[$part]} != rare ]] || has_passed "$part" || due+=("$part"); done
    ((${#due[@]} == 0)) || say "These rare parts are due: ${due[*]}. ./run check --continue rare runs them."
}

# A part that fails does not stop the others: one run shows everything that stands before a release.
check() { # --continue, parts…
    local part parts=() continues=false words started hash log result results=() failed=()
    for part; do
        case $part in
            --help | -h) check_usage; return ;;
            --continue) continues=true ;;
            *) choose_parts "$part" ;;
        esac
    done
    ((${#parts[@]} > 0)) || choose_parts ordinary
    restart_as_root check "$@"
    export WEFT_TEST_STRICT=true
    trap give_back EXIT
    for part in "${parts[@]}"; do
        if ! $continues || ! has_passed "$part"; then rm -f "$(record_of "$part")"; fi
    done
    for part in "${parts[@]}"; do
        if has_passed "$part"; then
            say "The part \"$part\" has passed before."
            results+=("$(tail -n 1 "$(record_of "$part")")  (in an earlier run)")
            continue
        fi
        read -ra words <<<"${command_of[$part]}"
        # The seeds of the walks are drawn here, so that the second try of a failed walk repeats it.
        [[ $part != walk-@(labs|timed) ]] || words+=("-Dlab.productSeed=$RANDOM" "-Dlab.walkSeed=$RANDOM" "-Dlab.journeySeed=$RANDOM")
        started=$SECONDS hash=$(inputs_hash "$part") log=$logs/check-$part.log result=passed
        (step "${words[*]}" "check-$part" "the other parts go on" "${words[@]}") ||
            result=FAILED failed+=("$part")
        if [[ $result == passed ]] && grep -q '^Passed with flakes' "$log"; then
            sed -n '/^Flakes (/,$p' "$log" >&2
            result="passed with flakes"
        fi
        results+=("$(printf '  %-22s %-18s %5d s  %s' "$part" "$result" $((SECONDS - started)) "$log")")
        [[ $result == FAILED ]] || printf '%s\n' "$hash" "${results[-1]}" >"$(record_of "$part")"
    done
    printf '%s\n' "The parts of the check:" "${results[@]}" >&2
    say_what_is_due
    ((${#failed[@]} == 0)) || fail "these parts failed: ${failed[*]}" "./run check ${failed[*]} runs them again"
}

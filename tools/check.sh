# shellcheck shell=bash
# ./run check: everything that has to pass before a release, with the long forms of the tests.

# The seeds of the walks are drawn here, so that the second try of a failed walk repeats it.
long_forms=(-Dplanted.all=true -Dsimulator.seeds=300 -Dlab.absenceSeconds=300 -Dlab.chatRepeats=5 -Dlab.walkSteps=120 -Dwalk.seeds=1000
    -Dproduct.seeds=300 -Dlab.long=true -Dlab.productRounds=6 "-Dlab.productSeed=$RANDOM" "-Dlab.walkSeed=$RANDOM"
    -Dlab.nginx=../target/nginx/usr/sbin/nginx -Dlab.removal=true -Dlab.large=true -Dsimulator.runners=25000 -Dlab.routers=true)
check_parts=(test matrix soak fuzz demo planes observe package container ansible release vm vagrant bench)
declare -A arguments_of=(
    [test]="test ${long_forms[*]}"
    [matrix]="test -Dtest=HostMatrixLabTest -Dlab.matrix=all"
    [soak]="soak"
    [fuzz]="fuzz"
    [demo]="demo"
    [planes]="demo --planes"
    [observe]="observe --check"
    [package]="package --check"
    [container]="container"
    [ansible]="ansible"
    [release]="release --check"
    [vm]="vm"
    [vagrant]="vagrant"
    [bench]="bench --check"
)

check_usage() {
    local part
    printf '%s\n' 'Usage: ./run check [--continue] [PART…]' '' \
        '--continue leaves out the parts that have passed since the last change to any file of the project.' '' 'Parts, all by default:'
    for part in "${check_parts[@]}"; do printf '  %-10s ./run %s\n' "$part" "${arguments_of[$part]}"; done
}

# It is only unpacked, as its package would begin to serve.
require_nginx() {
    local folder=target/nginx
    command -v openssl >/dev/null || install_programs openssl
    [[ ! -x $folder/usr/sbin/nginx ]] || return 0
    mkdir -p "$folder"
    step "Fetching the lists of packages" apt-update "is this machine online?" apt_get update
    step "Fetching nginx" nginx "is this machine online, and are its apt sources right?" \
        env --chdir="$folder" apt-get -q -o APT::Sandbox::User=root download nginx
    dpkg-deb -x "$folder"/nginx_*.deb "$folder"
    rm "$folder"/nginx_*.deb
}

project_hash() {
    find . \( -name target -o -name .git -o -name .vagrant \) -prune -o -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

# The record of a part that has passed holds the hash of what it checked, and its line of the results.
record_of() { printf '%s\n' "$logs/check-$1.passed"; }

has_passed() { [[ -f $(record_of "$1") && $(head -n 1 "$(record_of "$1")") == "$(project_hash)" ]]; }

# A part that fails does not stop the others: one run shows everything that stands before a release.
check() { # --continue, parts…
    local part parts=() continues=false arguments started hash log result results=() failed=()
    for part; do
        case $part in
            --help | -h) check_usage; return ;;
            --continue) continues=true ;;
            *)
                [[ -n $part && -n ${arguments_of[$part]:-} ]] || fail "check has no part \"$part\"" "./run check --help lists them"
                parts+=("$part")
                ;;
        esac
    done
    ((${#parts[@]} > 0)) || parts=("${check_parts[@]}")
    if ((EUID != 0)); then # sudo would ask for the password again in the middle of a long run
        require_root
        exec sudo env "PATH=$PATH" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} ${CI:+"CI=$CI"} \
            ${WEFT_TEST_JOBS:+"WEFT_TEST_JOBS=$WEFT_TEST_JOBS"} "$root/run" check "$@"
    fi
    trap give_back EXIT
    [[ " ${parts[*]} " != *" test "* ]] || require_nginx
    for part in "${parts[@]}"; do
        if ! $continues || ! has_passed "$part"; then rm -f "$(record_of "$part")"; fi
    done
    for part in "${parts[@]}"; do
        if has_passed "$part"; then
            say "The part \"$part\" has passed before."
            results+=("$(tail -n 1 "$(record_of "$part")")  (in an earlier run)")
            continue
        fi
        read -ra arguments <<<"${arguments_of[$part]}"
        started=$SECONDS hash=$(project_hash) log=$logs/check-$part.log result=passed
        (step "./run ${arguments[*]}" "check-$part" "the other parts go on" "$root/run" "${arguments[@]}") ||
            result=FAILED failed+=("$part")
        if [[ $result == passed ]] && grep -q '^Passed with flakes' "$log"; then
            sed -n '/^Flakes (/,$p' "$log" >&2
            result="passed with flakes"
        fi
        results+=("$(printf '  %-10s %-18s %5d s  %s' "$part" "$result" $((SECONDS - started)) "$log")")
        [[ $result == FAILED ]] || printf '%s\n' "$hash" "${results[-1]}" >"$(record_of "$part")"
    done
    printf '%s\n' "The parts of the check:" "${results[@]}" >&2
    ((${#failed[@]} == 0)) || fail "these parts failed: ${failed[*]}" "./run check ${failed[*]} runs them again"
}

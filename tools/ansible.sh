# shellcheck shell=bash
# ./run ansible: the role of ansible/ on booted containers.

source "$root/tools/base.sh"

ansible() { # a package to test with, instead of a new one
    local base package=${1:-} work tail_lines=60
    (($# <= 1)) || fail "ansible takes one package at most" "for example: ./run ansible target/packages/weft_*.deb"
    if [[ -n $package ]]; then
        package=$(cd "$caller" && realpath -e -- "$package") || fail "there is no package $1"
    fi
    require_fresh_systems
    require_programs ansible-playbook:ansible-core ansible-lint:ansible-lint ssh:openssh-client dpkg-scanpackages:dpkg-dev
    step "Checking the role's style" ansible-lint "the lines above name what to change" \
        env --chdir=ansible ansible-lint --offline --nocolor
    if [[ -z $package ]]; then
        tool package
        package=$(printf '%s\n' "$root"/target/packages/weft_*_all.deb)
    fi
    work=$(mktemp -d)
    # shellcheck disable=SC2064 # the folder's name as it is now
    trap "as_root rm -rf '$work'; give_back" EXIT
    step "Rolling out to booted containers" ansible "the failed checks stand above, all in $logs/ansible.log" \
        as_root unshare --net --mount --pid --fork --kill-child --mount-proc timeout 2700 \
        ansible/test/check "$root/$base" "$package" "$work"
    tail -n 1 "$logs/ansible.log"
}

# shellcheck shell=bash
# ./run demo: the whole demo in a lab, or else the membership service alone.

demo() {
    if can_make_lab; then
        run_lab demo "$@"
    elif (($# > 0)) || [[ ${WEFT_TEST_STRICT:-} == true ]]; then
        refuse_lab
    fi
    printf '%s\n' "This demo has NO TUNNELS, because no lab can be made: ${obstacle[0]}." \
        "For the whole demo, with WireGuard and the chat: ${obstacle[1]}." \
        "What follows is the membership service alone: examples/membership, as three processes on loopback." ""
    require_build_tools
    locked step "Building the example (the first time also fetches libraries)" example \
        "compile errors stand above; for anything about downloads: is this machine online?" \
        maven -Pexample -pl examples/membership -am -Dmaven.test.skip=true package
    give_back
    examples/membership/demo
    printf '\n%s\n' "That was membership without tunnels. docs/3-how-to/library.md shows how to use it in a program of your own."
}

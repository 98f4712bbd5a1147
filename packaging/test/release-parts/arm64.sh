# shellcheck shell=bash
# From the page to a ping on arm64, and removal.

# shellcheck source=/dev/null
source "$repository/packaging/test/release-parts/arm64-machine.sh"
require_founder
require_arm_machine
check "it installs the page's tools" paste_on arm tools
take_inventory arm >"$work/arm.before"
check "and the tarball" paste_on arm tarball
check "with archives of classes" on_arm root 'test -s /usr/lib/weft/weft.jsa && test -s /usr/lib/weft/weft-agent.jsa'
check "joins" joins arm old
check "and pings by name" within 300 pastes_ping arm old
check "over the kernel's WireGuard" says wireguard on_arm root 'ip -details link show wg0'
check "it is reached by name" within 60 pings old arm
check_purge arm purge-tarball

# shellcheck shell=bash
# Two machines that installed version 0.3 as its manual said, one with apt and one from the tarball, follow the page under ping.

python3 -m http.server --bind 198.18.0.1 --directory "$former" 8002 >/dev/null 2>&1 &
boot_fresh packaged trixie 3
boot_fresh unpacked trixie 4
for name in packaged unpacked; do
    check "it installs the page's tools" paste_on "$name" tools
    take_inventory "$name" >"$work/$name.before"
done
command install -m 644 "$former/apt/weft.asc" "$machines/packaged/root/home/ann/former.asc"
command install -m 644 "$former"/*.tar.gz "$machines/unpacked/root/home/ann/former.tar.gz"
check "one installs version 0.3 with apt, and founds a network" type_on packaged "
    sudo install -D -m 644 former.asc /etc/apt/keyrings/weft.asc
    echo 'deb [signed-by=/etc/apt/keyrings/weft.asc] http://198.18.0.1:8002/apt ./' | sudo tee /etc/apt/sources.list.d/weft.list
    sudo apt-get update; sudo apt-get install --yes --no-install-recommends weft wireguard-go; sudo weft init"
check "the other installs its tarball" type_on unpacked 'tar xf former.tar.gz; sudo weft-0.3*/install'
check "joins" joins unpacked packaged
check "and pings by name" within 30 pastes_ping unpacked packaged

version=$(sed -n 's,.*<h1>Weft \(.*\)</h1>.*,\1,p' "$work/page.html")
both_are_former() { says ' 0.3.0' inside packaged weft --version && says ' 0.3.0' inside unpacked weft --version; }
both_agents_are_new() { # a member announces no "~"
    inside packaged weft members --wide >"$work/members" && cat "$work/members" && (($(grep -cF " ${version%%[~+]*}" "$work/members") == 2))
}
check "both have version 0.3" both_are_former
begin_pings packaged unpacked
check "the page's commands upgrade the package" paste_on packaged apt
check "and the tarball" paste_on unpacked tarball
check "both agents are of version $version" within 30 both_agents_are_new
end_pings packaged

check "one leaves the network" type_on unpacked 'sudo weft leave --yes'
check_purge unpacked purge-tarball
check "the other removes the package while it is a member" type_on packaged 'sudo apt-get remove --yes weft'
list_what_stays packaged || true
check_purge packaged purge-apt
switch_off packaged
switch_off unpacked

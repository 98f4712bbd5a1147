# shellcheck shell=bash
# Two machines that installed version 0.3 as its manual said, one with apt and one from the tarball, follow the page under ping.

python3 -m http.server --bind 198.18.0.1 --directory "$former" 8002 >/dev/null 2>&1 &
boot_fresh packaged trixie 3
boot_fresh unpacked trixie 4
for name in packaged unpacked; do
    check "it installs the page's tools" paste_on "$name" tools
    take_inventory "$name" >"$work/$name.before"
done
command install -m 644 -t "$machines/packaged/root/home/ann" "$former/apt/weft.asc"
command install -m 644 "$former"/*.tar.gz "$machines/unpacked/root/home/ann/former.tar.gz"
check "one installs version 0.3 with apt, and founds a network" type_on packaged "
    sudo install -D -m 644 weft.asc /etc/apt/keyrings/weft.asc
    echo 'deb [signed-by=/etc/apt/keyrings/weft.asc] http://198.18.0.1:8002/apt ./' | sudo tee /etc/apt/sources.list.d/weft.list
    sudo apt-get update; sudo apt-get install --yes --no-install-recommends weft wireguard-go; sudo weft init"
check "the other installs its tarball" type_on unpacked 'tar xf former.tar.gz; sudo weft-0.3*/install'
check "joins" joins unpacked packaged
check "and pings by name" within 30 pastes_ping unpacked packaged

version=$(sed -n 's,.*<h1>Weft \(.*\)</h1>.*,\1,p' "$work/page.html")
run_version() { # version, how many of the agents, as one of them sees it
    inside packaged weft members --wide >"$work/members" && cat "$work/members" && (($(grep -cF " $1" "$work/members") == $2))
}
check "both agents are of version 0.3" within 30 run_version 0.3.0 2
begin_pings packaged unpacked
check "the page's commands upgrade the package" paste_on packaged apt
check "and the tarball" paste_on unpacked tarball
check "both agents are of version $version" within 30 run_version "$version" 2
end_pings packaged

check "one leaves the network" type_on unpacked 'sudo weft leave --yes'
check_purge unpacked purge-tarball
check "the other removes the package while it is a member" type_on packaged 'sudo apt-get remove --yes weft'
list_what_stays packaged || true
check_purge packaged purge-apt
switch_off packaged
switch_off unpacked

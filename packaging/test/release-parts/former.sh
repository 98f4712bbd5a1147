# shellcheck shell=bash
# The release of the previous version, installed as its manual said.

former_version=${former##*-}
former_site=http://198.18.0.1:8002
version=$(sed -n 's,.*<h1>Weft \(.*\)</h1>.*,\1,p' "$work/page.html")
if ! curl -fso /dev/null "$former_site/"; then
    python3 -m http.server --bind 198.18.0.1 --directory "$former" 8002 >/dev/null 2>&1 &
fi

installs_former_package() { # machine
    type_on "$1" "curl -fso former.asc $former_site/apt/weft.asc; sudo install -D -m 644 former.asc /etc/apt/keyrings/weft.asc
        echo 'deb [signed-by=/etc/apt/keyrings/weft.asc] $former_site/apt ./' | sudo tee /etc/apt/sources.list.d/weft.list
        sudo apt-get update; sudo apt-get install --yes --no-install-recommends weft wireguard-go" && is_former "$1"
}
installs_former_tarball() { # machine
    type_on "$1" "curl -fs $former_site/$(basename "$former"/weft-*-linux-"$architecture".tar.gz) | tar xz; sudo weft-$former_version*/install" && is_former "$1"
}
is_former() { says " $former_version.0" type_on "$1" 'weft --version'; }
both_agents_are_new() { # the machine that is asked; a member announces no "~"
    inside "$1" weft members --wide >"$work/members" && cat "$work/members" && (($(grep -cF " ${version%%[~+]*}" "$work/members") == 2))
}

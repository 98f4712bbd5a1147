# shellcheck shell=bash
# The parts of the check. Each but the first begins and ends with node1, node2 and node3 as the inventory of lib.sh has them.
# shellcheck disable=SC2154 # here, package, package_of, previous_version and work are set by the script that reads this

part_first() {
    echo 'deny node3 to node2' >"$work/office.rules"
    tells_what_would_happen() {
        play --check -e "weft_rules_file=$work/office.rules" && grep -F 'node1 would found network office' "$work/play" \
            && [[ $(told | grep -c 'would join with an invite from node1') == 2 ]] && ! inside node1 test -e /usr/bin/weft
    }
    check "--check on new machines tells what would happen, and does nothing" tells_what_would_happen
    check "a run is killed right after it has founded the network" cut_off 'TASK [weft : Join the network]'
    network=$(network_of node1)
    check "run again, it completes" play
    check "and all are in the network of before" are_in_one_network node1 node2 node3
    check "each reaches the others by name" within 20 ping_each_other node1 node2 node3
    check "another run changes nothing" changes_nothing
    has_left_the_phrase() {
        grep -F '/var/lib/weft/weft/recovery-phrase on node1' "$work/play" && inside node1 test -s /var/lib/weft/weft/recovery-phrase &&
            ! compgen -G "$work/*phrase*"
    }
    check "the recovery phrase stays on the founder, and is not beside the inventory" has_left_the_phrase
    check "a run moves it when it is told where to" play --limit node1 -e "weft_recovery_file=$work/office.recovery-phrase"
}

part_routes() {
    local range routes='weft_routes: [192.168.7.0/24, {range: 192.168.8.0/24, as: 10.201.8.0/24}]'
    vars_of node2 "{weft_offers_exit: true, $routes}"
    vars_of node3 '{weft_exit: node2}'
    inside node2 ip route replace default via 198.18.0.1
    foretells() { says 'approve the route to 10.201.8.0/24' --check --diff && has_changed && told | grep -F 'approve the exit' && is '' approved; }
    check "--check tells of the approvals, and signs nothing" foretells
    carries() { inside node3 weft route | grep -E "^$1 +node2 +carrying"; }
    check "a run offers and approves routes and an exit" play
    for range in 192.168.7.0/24 10.201.8.0/24 exit; do check "node2 carries $range for node3" within 20 carries "$range"; done
    check "which node3's agent has set up without a fault" inside node3 sh -c '! weft status | grep -F routing-failed'
    check "and the next run changes nothing" changes_nothing
    vars_of node2 '{weft_offers_exit: false}'
    vars_of node3 '{weft_exit: none}'
    check "routes that are taken out of the inventory are listed" says 'node2: its offer of the route to 192.168.7.0/24'
    check "and stay, while weft_offers_exit: false ends the exit" is 'node2:10.201.8.0/24 node2:192.168.7.0/24' approved
    check "which node3 has given up" is None json_at node3 'a["exit"]' exit
    vars_of node2
    vars_of node3
    check "weft_prune removes the routes" play -e weft_prune=true
    check "so that none is left" is '' approved
    inside node2 ip route delete default
}

part_rules() {
    rules=(-e "weft_rules_file=$work/office.rules" --limit node2)
    rules_version() { inside node1 weft rules --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["version"])'; }
    version=$(rules_version)
    echo 'deny node3 to node2 # {{ no template }}' >"$work/office.rules"
    would_change_rules() { play --check "${rules[@]}" && grep -E '^node2 .* changed=1' "$work/play" && [[ $(rules_version) == "$version" ]]; }
    check "--check tells that the rules would change, and signs nothing" would_change_rules
    check "a run applies the rules" play "${rules[@]}" -e "weft_rules_if_version=$version weft_rules_if_nobody_gains=true"
    check "which shut node3 out" within 10 is_shut_out node3 node2
    check "the same run again changes nothing" changes_nothing "${rules[@]}" -e "weft_rules_if_version=$version"
    echo 'allow all to all' >"$work/office.rules"
    check "a guard refuses an outdated version" refuses 'the rules are at version' "${rules[@]}" -e "weft_rules_if_version=$version"
    check "another refuses a gain" refuses 'somebody would gain access' "${rules[@]}" -e weft_rules_if_nobody_gains=true
    check "as --check foretells" refuses 'somebody would gain access' --check "${rules[@]}" -e weft_rules_if_nobody_gains=true
    echo 'expect node3 never reaches node2' >>"$work/office.rules"
    check "a broken expectation is refused" refuses 'what the rules expect' "${rules[@]}"
    check "so node3 is still shut out" is_shut_out node3 node2
    check "until an override" play "${rules[@]}" -e weft_rules_override=true
    check "lets it in again" within 10 ping_each_other node2 node3
    printf -- '- {hosts: weft, become: true, gather_facts: false, serial: 1, roles: [weft]}\n' >"$work/serial.yml"
    echo 'deny node2 to node1' >"$work/office.rules"
    ip link set vb-node3 down
    in_batches() { playbook=$work/serial.yml "$@"; }
    check "with serial: 1, a last host that is off is named" in_batches refuses 'node3: it does not answer' \
        -e "weft_rules_file=$work/office.rules weft_rules_override=true"
    check "and the rules are in force all the same" is_shut_out node2 node1
    ip link set vb-node3 up
    check "the hosts meet again" within 60 sees node1 node3 alive
    echo 'allow all to all' | inside node1 weft rules apply - --yes --override >/dev/null 2>&1
}

part_names() {
    names=(--limit node2 -e '{"weft_domain": "Home.example.org.", "weft_aliases": {"photos": "node1"},
        "weft_dns": {"office.internal": ["node1", "198.18.0.1"]}, "weft_settings": {"acceptDomains": ["home.example.org"]}}')
    no_names=(--limit node2 -e '{"weft_domain": "none", "weft_aliases": {"photos": ""}, "weft_dns": {"office.internal": []}}')
    has_names() { # how many of the three
        [[ $(inside node1 sh -c 'weft domain --json; weft name --json; weft dns --json' |
            grep -cE ': "(home.example.org|photos|office.internal)"') == "$1" ]]
    }
    would_change_names() { play --check "${names[@]}" && has_changed && told | grep -F photos && has_names 0; }
    check "--check tells that the names would change, and signs nothing" would_change_names
    check "a run sets a domain, an alias and DNS servers" play "${names[@]}"
    check "which are in force" has_names 3
    check "the host that accepts the domain reaches the alias in it" within 20 inside node2 ping -q -c 1 -W 2 photos.home.example.org
    check "the same run again changes nothing" changes_nothing "${names[@]}"
    check "a run removes them" play "${no_names[@]}"
    check "so that none is left" has_names 0
    check "and that can be repeated too" changes_nothing "${no_names[@]}"
}

part_settings() {
    local before
    check "a wrong setting is refused before it is there" refuses mtuu --limit node1 -e '{"weft_settings": {"mtuu": 1300}}'
    inside node1 sh -c 'printf "%s\n" "publicEndpoint = \"198.18.0.11\"" "rules = { deny = [\"node3\"] }" >/etc/weft/weft.toml && weft up' >/dev/null
    vars_of node1 '{weft_settings: {mtu: 1300, metricsPort: 9586}}'
    check "a right one is taken, and the host's own rule is listed" says 'node1: the setting rules' --limit node1
    check "the agent runs with it" within 10 is 1300 mtu_of node1
    check "what weft init has saved is still there" inside node1 grep -F 198.18.0.11 /etc/weft/weft.toml
    check "and the rule still shuts node3 out" is_shut_out node3 node1
    check "another run changes nothing" changes_nothing --limit node1
    vars_of node1 '{weft_settings: {rules: {deny: [node2]}}}'
    check "the inventory can state such a rule" play --limit node1
    check "which shuts node2 out" within 10 is_shut_out node2 node1
    check "and lets node3 in" within 10 reaches node3 node1
    check "the settings that it no longer has are gone" inside node1 sh -c '! grep -E "^(mtu|metricsPort)" /etc/weft/weft.toml'
    vars_of node1 '{weft_settings: {rules: {}}}'
    check "an empty table lifts the rule" play --limit node1
    vars_of node1

    inside node1 systemd-run --quiet --unit=holder python3 -c \
        'import socket, time; s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("", 51999)); time.sleep(3600)'
    settings() { inside node2 weft config && inside node3 weft config; }
    before=$(settings)
    check "a port that is taken stops the rollout, with the true cause" refuses 'The change was taken back' \
        --forks 1 -e '{"weft_settings": {"controlPort": 51999}}'
    check "the first host has its former port" is 51821 inside node1 weft config get controlPort
    check "the others were not touched" is "$before" settings
    check "all reach each other" within 20 ping_each_other node1 node2 node3
    inside node1 systemctl stop holder
    inside node2 systemctl disable --quiet --now weft@weft
    check "an agent that was switched off is started" says 'run the agent'
}

part_members() {
    check "weft_state=absent takes a host out" play --limit node3 -e weft_state=absent
    check "it is in no network" is_in_no_network node3
    check "the others know that it has left" within 10 sees node1 node3 left
    check "another run changes nothing" changes_nothing --limit node3 -e weft_state=absent

    inside node3 weft init --network stray --recovery-file /root/stray-phrase >/dev/null
    check "a host in a network of its own fails the run" refuses 'node3 is in another network than node1'
    check "until it is taken out of that" play --limit node3 -e weft_state=absent

    check "a host that is in none founds none beside the others'" refuses \
        'there is a network already, with node1, node2' --limit node3 -e weft_founder=node3
    ip link set vb-node1 down
    ip link set vb-node2 down
    check "nor while they are down" refuses 'these hosts do not say: node1, node2' --limit node3 -e weft_founder=node3
    ip link set vb-node2 up
    check "without the founder nobody joins, and the reason is told" refuses 'node1 gave no invite' --limit node3
    joins_in_vain() { # with an invite that is withdrawn before it has met anybody
        local invite
        invite=$(inside node2 weft invite --json)
        field() { python3 -c 'import json, sys; print(json.load(sys.stdin)[sys.argv[1]])' "$1" <<<"$invite"; }
        field token | inside node3 weft join --no-start - && inside node2 weft invite withdraw "$(field name)"
    }
    check "a host holds an invite that is not good any more" joins_in_vain
    check "any admin can take the founder's place, and gives it another" play --limit node3 -e weft_founder=node2
    ip link set vb-node1 up
    check "the hosts meet again" within 60 sees node1 node3 alive
    check "the host is back in the network" are_in_one_network node3

    local address
    address=$(address_of node2)
    reinstall node2
    check "a host that was installed anew does not join beside its former self" refuses 'run with weft_replace=true' --limit node2
    check "with weft_replace it takes that one's place" play --limit node2 -e weft_replace=true
    check "and is the only member of its name" within 10 sees node1 node2 alive
    check "it has the address that it had before" within 20 is "$address" address_of node2
    check "it reaches the others" within 20 ping_each_other node1 node2 node3

    switch_off node3 SIGKILL
    check "a dead host is removed" says 'revoke node3' --limit node3 -e weft_state=absent
    check "and that can be repeated" changes_nothing --limit node3 -e weft_state=absent
    scrap_machine node3
    install_machine node3 3
    await_machine node3
    check "a new machine of its name joins" play --limit node3
    reinstall node3
    check "a wiped host is removed" says 'revoke node3' --limit node3 -e weft_state=absent
    check "and joins again" play
}

part_owners() {
    check "the only owner does not leave" refuses 'the only living owner' --limit node1 -e weft_state=absent
    check "so the network still has it" is node1 owners
    vars_of node2 '{weft_owner: true}'
    check "the role makes a second owner" play --limit node2
    check "so that there are two" is 'node1 node2' owners
    reinstall node1
    vars_of node3 '{weft_admin: true}'
    check "which makes an admin" play --limit node3 -e weft_founder=node2
    check "an admin does not bring a reinstalled founder back" refuses 'Name an owner as weft_founder' \
        --limit node1 -e 'weft_founder=node3 weft_replace=true'
    check "and has left one member of its name" sees node2 node1 dead
    check "nor does a junior owner" refuses 'weft recover node1' --limit node1 -e 'weft_founder=node2 weft_replace=true'
    recover() { inside node2 weft recover node1 --yes <"$work/office.recovery-phrase"; }
    check "until it has used the recovery phrase" recover
    check "the second owner brings it back" play --limit node1 -e 'weft_founder=node2 weft_replace=true'
    check "as an owner" is 'node1 node2' owners
    vars_of node2
    vars_of node3
    check "roles that the inventory does not mention are listed" says 'the role owner of node2'
    check "weft_prune does not demote the owner that has used the phrase" refuses 'weft recover' -e weft_prune=true
    take_lead() { inside node1 weft recover --yes <"$work/office.recovery-phrase"; }
    check "until the founder has used it too" take_lead
    check "weft_prune takes them away" play -e weft_prune=true
    check "so that one owner is left" within 10 is node1 owners
}

part_packages() {
    break_jar() { : >"$1/usr/lib/weft/weft.jar"; }
    check "an older package can be installed again" play --limit node3 -e "weft_package=${package_of[previous]}"
    check "so the host has that" is "$previous_version" version_at node3
    repack 99 break_jar
    check "an upgrade after which the agent does not start fails" eval "! play --limit node2,node3 -e weft_package=$work/weft_99_all.deb"
    check "and has stopped at the first host" is "$previous_version" version_at node3
    check "the next run mends that one, and upgrades the other" play

    # It answers as the versions without weft inventory do, and stands before the package's command on the path.
    inside node3 install /dev/stdin /usr/local/bin/weft <<'SH'
#!/bin/sh
[ "$1" = --version ] || exit 2
echo weft 0.6.0
SH
    check "a host whose Weft is too old stops the run" refuses_at_once 'node3 has Weft 0.6' -e weft_prune=true
    check "and is still a member" sees node1 node3 alive
    inside node3 rm /usr/local/bin/weft
}

part_tunnels() {
    close_port node3
    check "with WireGuard's port closed, no packet arrives" eval '! reaches node1 node3'
    check "although the host is alive" sees node1 node3 alive
    check "the run fails, and names the hosts" refuses 'node3 cannot reach node1'
    check "and the cause" eval 'told | grep -F "a firewall may block that UDP port"'
    open_port node3
    check "with the port open again, it passes" play -e weft_wait=2m
    check "and packets arrive at once" ping_each_other node1 node2 node3
}

# The inventory calls node2 by a name that is not its own, and node3 by its address.
part_links() {
    local address third=198.18.0.13
    cp "$work/hosts.yml" "$work/plain.yml"
    sed -i "s/^    node2:/    web.example.org:/; s/^    node3:/    $third:/" "$work/hosts.yml"
    check "an alias can name a host as the inventory does" play -e '{"weft_aliases": {"photos": "web.example.org"}}'
    check "and leads to it" within 10 leads_to photos node2
    lists_no_member() { play "$@" && ! told | grep -F 'the member'; }
    check "--limit lists no other host as unmentioned" lists_no_member --limit node1 -e '{"weft_aliases": {"photos": ""}}'

    address=$(address_of node3)
    reinstall node3 debian
    check "a host that is back as debian does not join beside its former self" refuses_at_once 'beside the member node3' --limit "$third"
    check "with weft_replace it takes that one's place" play --limit "$third" -e weft_replace=true
    check "and answers at its address" inside node1 ping -q -c 1 -W 2 "$address"

    local removal=(--limit "$third" -e weft_state=absent)
    printf 'allow all to all\nexpect node1 reaches node3 port 22\n' >"$work/links.rules"
    check "--check refuses a removal that the rules forbid" refuses 'names node3' --check "${removal[@]}" -e "weft_rules_file=$work/links.rules"
    check "so does the run" refuses_at_once 'names node3' "${removal[@]}" -e "weft_rules_file=$work/links.rules"
    check "and the host is still there" reaches node1 node3

    reinstall node3 debian
    reinstall node2 debian
    inside node1 cp /etc/weft/weft.ansible /root/note
    inside node1 rm /etc/weft/weft.ansible
    check "without a note of who a wiped host was, the run asks" refuses_at_once 'Set its weft_member' "${removal[@]}"
    inside node1 cp /root/note /etc/weft/weft.ansible
    check "with it, the right member is revoked" says 'revoke node3' "${removal[@]}"
    check "and no other" within 30 sees node1 node2 dead
    check "so is the one that weft_member names" eval 'inside node1 rm /etc/weft/weft.ansible &&
        says "revoke node2" --limit web.example.org -e "weft_state=absent weft_member=node2"'
    check "two hosts called debian are refused before either joins" refuses_at_once 'would have the same name, debian'

    mv "$work/plain.yml" "$work/hosts.yml"
    reinstall node2
    reinstall node3
    check "under their own names they join" play
}

part_values() {
    plainly() { ansible-playbook -i "$work/hosts.yml" "$playbook" "$@" </dev/null 2>&1; }
    is_short() { plainly >"$work/plain" && wc -l "$work/plain" && (($(wc -l <"$work/plain") <= 70)); }
    check "an idle run prints at most 70 lines" is_short
    check "a successful invite has not stood under a failure's heading" \
        eval '! grep -A 30 -F "TASK [weft : Stop without an invite]" "$work/plays" | grep -E "\"msg\": \"invite "'
    vars_of node1 '{weft_settings: {mtu: 1300}}'
    vars_of node3 '{weft_routes: [192.168.7.1/24], weft_exit: nobody}'
    has_a_line_each() { ! plainly >"$work/plain" && (($(grep -cE "^ +- .?weft_(routes|exit) of node3" "$work/plain") == 2)); }
    check "each bad value gets a line of its own" has_a_line_each
    vars_of node3 '{weft_settings: {mtuu: 1300}}'
    check "a bad setting of the last host stops the first" refuses_at_once mtuu
    check "which is as it was" is 0 inside node1 weft config get mtu
    vars_of node1
    vars_of node2 '{weft_offers_exit: true, weft_routes: 192.168.7.0/24}'
    vars_of node3 '{weft_exit: NODE2}'
    check "--check takes an exit in capitals, and one route without a list" play --check
    check "so does the run" play
    check "which approves both" is 'node2:192.168.7.0/24 node2:exit' approved
    vars_of node2
    vars_of node3 '{weft_exit: no}'
    check "weft_exit: no gives the exit up" says 'use no exit' -e weft_prune=true
    vars_of node3

    is_refused_within_the_heap() { # a Python expression of the input
        python3 -c 'import sys; print(eval(sys.argv[1]))' "$1" >"$work/input"
        ! inside node1 weft inventory network --dry-run <"$work/input" 2>"$work/refusal" && grep -F 'has more than' "$work/refusal"
    }
    check "8 MB of hosts do not exhaust the heap" is_refused_within_the_heap "'{\"hosts\":[' + '{},' * 2700000 + '{}]}'"
}

part_chat() {
    local chat=(--limit node1:node2 -e weft_chat=true)
    check "the role sets up the chat" play "${chat[@]}"
    as_admin() { inside "$1" runuser -u admin -- env HOME=/home/admin weft-chat "${@:2}"; }
    has_the_message() { as_admin node2 log | grep -F 'lunch?'; }
    check "in which the user can write" as_admin node1 send 'lunch?'
    check "to the other host" within 30 has_the_message
    check "another run changes nothing" changes_nothing "${chat[@]}"
    check "weft_chat: false stops it" play --limit node1:node2 -e weft_chat=false
    check "for good" inside node1 sh -c '! systemctl is-active weft-chat@weft && ! ls /etc/systemd/system/*.wants/weft-chat@*'
}

part_systems() {
    leaves_wireguard_folder() { # wg-quick may have made it
        inside node3 sh -c 'install -d -m 0771 -o admin /run/wireguard && systemd-tmpfiles --create /usr/lib/weft/wireguard-go.conf' &&
            [[ $(inside node3 stat -c '%a %U' /run/wireguard) == "771 admin" ]]
    }
    check "systemd leaves the mode and owner of /run/wireguard alone" leaves_wireguard_folder

    mkdir "$work/apt"
    cp "$package" "$work/apt"
    (cd "$work/apt" && dpkg-scanpackages --multiversion . >Packages 2>/dev/null)
    python3 -m http.server --bind 198.18.0.1 --directory "$work/apt" 8000 >/dev/null 2>&1 &
    cp "$work/hosts.yml" "$work/three.yml"
    sed -i '/^    node3:/a\    node4: {ansible_host: 198.18.0.14, weft_package: "", weft_apt_source: "deb [trusted=yes] http://198.18.0.1:8000 ./"}' \
        "$work/hosts.yml"
    install_machine node4 4 fresh # no gpg, empty apt lists
    await_machine node4
    check "--check passes before the apt source is there" play --check --limit node4
    before=$(agents node1 node2 node3)
    check "a fourth host joins in a run of its own, with the package from an apt source" play --limit node4
    check "it is in the network" are_in_one_network node4
    check "and reaches the others" within 20 ping_each_other node1 node4
    have_not_restarted() { [[ $(agents node1 node2 node3) == "$before" ]]; }
    check "whose agents were left alone" have_not_restarted

    mv "$work/three.yml" "$work/hosts.yml"
    check "taken out of the inventory, it is listed" says 'the member node4'
    check "and is not pruned while another host was not asked" refuses 'hosts that were not asked' --limit node1 -e weft_prune=true
    check "but by a run of all" says 'revoke node4' -e weft_prune=true
}

part_collection() {
    local source=$work/source
    mkdir "$source"
    cp -r "$here/.." "$source/ansible"
    git -C "$source" init --quiet
    git -C "$source" add .
    git -C "$source" -c user.name=test -c user.email=test@localhost commit --quiet --message=test
    printf -- '- {hosts: weft, become: true, gather_facts: false, roles: [weft.weft.weft]}\n' >"$work/collected.yml"
    works_from() { # what ansible-galaxy installs
        rm -rf "$work/.ansible/collections"
        ansible-galaxy collection install "$1" </dev/null &&
            ANSIBLE_ROLES_PATH=/nonexistent playbook=$work/collected.yml changes_nothing --limit node1
    }
    check "the role runs as a collection from a git URL" works_from "git+file://$source#/ansible/"
    check "an archive can be built" ansible-galaxy collection build --output-path "$work" "$source/ansible"
    check "which has Weft's version, and runs too" works_from \
        "$work/weft-weft-$(sed -n 's,^  <version>\([0-9.]*\).*,\1,p' "$here/../../pom.xml").tar.gz"
}

part_secrets() {
    token='weft[0-9]-[A-Za-z0-9_-]{20}'
    is_found_if_there() { inside node1 weft invite 2>/dev/null | grep -qE "$token"; }
    check "a token would be found" is_found_if_there
    is_in_no_log() {
        local name
        ! grep -E "$token" "$work/plays" || return 1
        for name in "${!spawned[@]}"; do
            ! inside "$name" journalctl --no-pager | grep -E "$token" || return 1
            ! grep -rlE "$token" "$machines/$name"/root/{tmp,root,home,var/tmp,var/log,etc} || return 1
        done
    }
    check "but there is none in Ansible's output, in a journal or in a file" is_in_no_log
    has_moved_the_phrase() {
        local file=$work/office.recovery-phrase
        [[ $(stat -c %a "$file") == 600 ]] && inside node1 test ! -e /var/lib/weft/weft/recovery-phrase &&
            inside node1 weft recover --dry-run <"$file" &&
            ! grep -F -e "$(head -c 11 "$file")" -e "$(head -c 12 "$file" | base64)" "$work/plays"
    }
    check "the recovery phrase is on the controller alone, and not in Ansible's output" has_moved_the_phrase

    has_not_warned() { ! grep -E 'DEPRECATION WARNING|reserved name' "$work/plays"; }
    check "Ansible has found nothing deprecated, and no reserved name" has_not_warned
}

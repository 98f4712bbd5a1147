# shellcheck shell=bash
# A seeded sequence of edits to the inventory, with hosts wiped or off. What the network should be is worked out here, from the
# edits alone. Each step runs the playbook with --check, for real, and again.
# shellcheck disable=SC2154 # seed, steps and work are set by the script that reads this

declare -A state route exit_offer mtu role is_routed is_member

pick() { # a variable, its possible values
    local values=("${@:2}")
    printf -v "$1" %s "${values[RANDOM % ${#values[@]}]}"
}

edit_inventory() {
    local host what
    pick host node2 node3
    pick what state route route exit_offer mtu role alias denied prune
    case $what in
        state) [[ ${state[$host]} == present ]] && state[$host]=absent || state[$host]=present ;;
        route) route[$host]=$((1 - route[$host])) ;;
        exit_offer) [[ ${exit_offer[$host]} == true ]] && exit_offer[$host]=false || exit_offer[$host]=true ;;
        mtu) pick "mtu[$host]" 1300 1340 1380 ;;
        role) pick "role[$host]" member admin owner ;;
        alias) pick alias '' node1 "$host" ;;
        denied) pick denied '' "$host" "$host" ;;
        prune) [[ $prune == true ]] && prune=false || prune=true ;;
    esac
    story+=" $what($host)"
}

write_inventory() {
    local host routes
    [[ ${state[${alias:-node1}]} == present ]] || alias=''
    [[ ${state[${denied:-node1}]} == present ]] || denied=''
    for host in node2 node3; do
        routes=''
        ((route[$host] == 0)) || routes=192.168.${host#node}.0/24
        vars_of "$host" "{weft_state: ${state[$host]}, weft_routes: [$routes], weft_offers_exit: ${exit_offer[$host]},
            weft_host_settings: {mtu: ${mtu[$host]}}, weft_admin: $([[ ${role[$host]} == admin ]] && echo true || echo false),
            weft_owner: $([[ ${role[$host]} == owner ]] && echo true || echo false)}"
    done
    if [[ -n $denied ]]; then echo "deny $denied to node1"; else echo 'allow all to all'; fi >"$work/walk.rules"
    vars_of weft "{weft_aliases: {photos: '$alias'}, weft_rules_file: $work/walk.rules, weft_prune: $prune, weft_replace: $replace}"
}

matches_by_json() {
    local host members=node1:owner:alive routes=''
    for host in node2 node3; do
        [[ ${state[$host]} == present ]] || continue
        members+=" $host:${role[$host]}:alive"
        ((is_routed[$host] == 0)) || routes+=" $host:192.168.${host#node}.0/24"
        [[ ${exit_offer[$host]} == false ]] || routes+=" $host:exit"
        is "${mtu[$host]}" mtu_of "$host" || return 1
    done
    is "$members" json_at node1 \
        '" ".join(sorted(":".join((m["name"], m["role"], m["status"])) for m in a["members"] if m["status"] not in ("left", "revoked")))' members &&
        is "${routes# }" approved &&
        is "$alias" json_at node1 '"".join(name["member"]["name"] for name in a["names"])' name
}

matches_by_packets() {
    local host
    for host in node2 node3; do
        if [[ ${state[$host]} == absent ]]; then
            ! inside "$host" ping -q -c 1 -W 1 "$(address_of node1)" || return 1
        elif [[ $denied == "$host" ]]; then
            is_shut_out "$host" node1 && reaches node1 "$host" || return 1
        else
            ping_each_other node1 "$host" || return 1
        fi
        if ((is_routed[$host])); then
            inside node1 ip route get "192.168.${host#node}.1" | grep -F 'dev wg0' || return 1
        else
            ! inside node1 ip route get "192.168.${host#node}.1" 2>/dev/null | grep -F 'dev wg0' || return 1
        fi
    done
    [[ -z $alias ]] || inside node1 ping -q -c 1 -W 2 photos.weft
}

changes_told() { told | grep -oE '"(set|offer|approve|withdraw|give|remove|apply|revoke|leave) [^"]*' | sort -u || true; }

walk_step() { # its number
    local host event trouble='' joins=false foretold foretold_change=false
    story=''
    edit_inventory
    edit_inventory
    edit_inventory
    pick host node2 node3
    pick event nothing nothing nothing wiped off
    pick replace false true
    case $event in
        wiped) # A successor inherits the offers.
            reinstall "$host"
            [[ ${is_member[$host]} == false ]] || is_member[$host]=former
            ;;
        off) ip link set "vb-$host" down ;;
    esac
    write_inventory
    if [[ ${state[$host]} == present && $event == off ]]; then
        trouble="$host: it does not answer"
    elif [[ ${state[$host]} == present && ${is_member[$host]} == former && $replace == false ]]; then
        trouble="it would join beside the member $host"
    fi
    echo "step $1:$story, $host $event, weft_replace=$replace"

    if [[ -n $trouble ]]; then
        check "--check foretells the failure" refuses "$trouble" --check
        check "the run fails, and names the difference" refuses "$trouble"
        ip link set "vb-$host" up
        [[ $event != off || ${is_member[$host]} != true ]] || within 60 reaches node1 "$host" >/dev/null 2>&1 || true
        replace=true event=nothing
        write_inventory
    fi
    for each in node2 node3; do
        [[ ${state[$each]} == absent || ${is_member[$each]} == true ]] || joins=true
    done
    check "--check passes" play --check
    ! has_changed || foretold_change=true
    foretold=$(changes_told)
    check "the run passes" play
    changed() { has_changed && echo true || echo false; }
    check "--check has foretold whether it changes anything" is "$foretold_change" changed
    # Of a host that has yet to join, a check tells only that.
    $joins || check "and what" is "$foretold" changes_told
    check "a second run changes nothing" changes_nothing

    for each in node2 node3; do
        [[ ${state[$each]} == present ]] && is_member[$each]=true || is_member[$each]=false
        if [[ ${state[$each]} == absent || $prune == true ]]; then is_routed[$each]=0; fi
        if [[ ${state[$each]} == present ]] && ((route[$each])); then is_routed[$each]=1; fi
    done
    [[ $event != off ]] || reinstall "$host" # it was removed as dead
    check "the network is as the inventory says, by --json" within 10 matches_by_json
    check "and by packets" within 20 matches_by_packets
}

# It leaves the network in any state, so it is the last part.
part_walk() {
    local step host each story alias='' denied='' prune=false replace=false
    echo "seed $seed"
    RANDOM=$seed
    for host in node1 node2 node3; do
        state[$host]=present route[$host]=0 exit_offer[$host]=false mtu[$host]=1380 role[$host]=member is_routed[$host]=0 is_member[$host]=true
    done
    for ((step = 1; step <= steps; step++)); do walk_step "$step"; done
}

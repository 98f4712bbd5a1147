# shellcheck shell=bash
# A seeded sequence of edits to the inventory, among hosts of two versions that are wiped, off or have a closed port. What the
# network should be is worked out here, from the edits alone.
# Each step runs the playbook with --check, for real, and again.
# shellcheck disable=SC2154 # seed, steps, package_of and work are set by the script that reads this

declare -A state route exit_offer mtu role is_routed was version_of host_name name

pick() { # a variable, its possible values
    local values=("${@:2}")
    printf -v "$1" %s "${values[RANDOM % ${#values[@]}]}"
}

edit_inventory() {
    local host what
    pick host node2 node3
    pick what state route route exit_offer mtu role alias denied prune version version
    case $what in
        state) [[ ${state[$host]} == present ]] && state[$host]=absent || state[$host]=present ;;
        route) route[$host]=$((1 - route[$host])) ;;
        exit_offer) [[ ${exit_offer[$host]} == true ]] && exit_offer[$host]=false || exit_offer[$host]=true ;;
        mtu) pick "mtu[$host]" 1300 1340 1380 ;;
        role) pick "role[$host]" member admin owner ;;
        alias) pick alias '' node1 "$host" ;;
        denied) pick denied '' "$host" "$host" ;;
        prune) [[ $prune == true ]] && prune=false || prune=true ;;
        version)
            pick host node1 node2 node3
            pick "version_of[$host]" previous present
            ;;
    esac
    story+=" $what($host)"
}

# Each kind comes once before any comes again.
draw_event() {
    local place
    ((${#events[@]} > 0)) || events=(closed renamed wiped off)
    place=$((RANDOM % ${#events[@]}))
    event=${events[place]}
    events=("${events[@]:0:place}" "${events[@]:place+1}")
}

write_inventory() {
    local host routes
    vars_of node1 "{weft_package: ${package_of[${version_of[node1]}]}}"
    [[ ${state[${alias:-node1}]} == present ]] || alias=''
    [[ ${state[${denied:-node1}]} == present ]] || denied=''
    for host in node2 node3; do
        routes=''
        ((route[$host] == 0)) || routes=192.168.${host#node}.0/24
        vars_of "$host" "{weft_state: ${state[$host]}, weft_routes: [$routes], weft_offers_exit: ${exit_offer[$host]},
            weft_package: ${package_of[${version_of[$host]}]},
            weft_host_settings: {mtu: ${mtu[$host]}}, weft_admin: $([[ ${role[$host]} == admin ]] && echo true || echo false),
            weft_owner: $([[ ${role[$host]} == owner ]] && echo true || echo false)}"
    done
    if [[ -n $denied ]]; then echo "deny ${name[$denied]} to node1"; else echo 'allow all to all'; fi >"$work/walk.rules"
    vars_of weft "{weft_aliases: {photos: '$alias'}, weft_rules_file: $work/walk.rules, weft_prune: $prune, weft_replace: $replace}"
}

matches_by_json() {
    local host members=(node1:owner:alive) routes=()
    for host in node2 node3; do
        [[ ${state[$host]} == present ]] || continue
        members+=("${name[$host]}:${role[$host]}:alive")
        ((is_routed[$host] == 0)) || routes+=("${name[$host]}:192.168.${host#node}.0/24")
        [[ ${exit_offer[$host]} == false ]] || routes+=("${name[$host]}:exit")
        is "${mtu[$host]}" mtu_of "$host" || return 1
    done
    sorted() { printf '%s\n' "$@" | LC_ALL=C sort | paste -sd ' '; }
    is "$(sorted "${members[@]}")" json_at node1 \
        '" ".join(sorted(":".join((m["name"], m["role"], m["status"])) for m in a["members"] if m["status"] not in ("left", "revoked")))' members &&
        is "$(sorted "${routes[@]}")" approved &&
        is "${alias:+${name[$alias]}}" json_at node1 '"".join(name["member"]["name"] for name in a["names"])' name
}

matches_by_packets() {
    local host other
    for host in node2 node3; do
        other=node$((5 - ${host#node}))
        if [[ ${state[$host]} == absent ]]; then
            ! inside "$host" ping -q -c 1 -W 1 "$(address_of node1)" || return 1
        elif [[ $denied == "$host" ]]; then
            is_shut_out "$host" node1 && reaches node1 "${name[$host]}" || return 1
        else
            reaches "$host" node1 && reaches node1 "${name[$host]}" || return 1
        fi
        [[ ${state[$host]} == absent || ${state[$other]} == absent ]] || reaches "$host" "${name[$other]}" || return 1
        inside "$host" ip address replace "192.168.${host#node}.1/24" dev host0
        if ((is_routed[$host])); then
            inside node1 ping -q -c 1 -W 1 "192.168.${host#node}.1" || return 1
        else
            ! inside node1 ping -q -c 1 -W 1 "192.168.${host#node}.1" || return 1
        fi
    done
    [[ -z $alias ]] || leads_to photos "$alias"
}

changes_told() { told | grep -oE '"(set|offer|approve|withdraw|give|remove|apply|revoke|leave) [^"]*' | sort -u || true; }

walk_step() { # its number
    local host event trouble='' foretold foretold_change=false is_foreseeable=true
    story=''
    edit_inventory
    edit_inventory
    edit_inventory
    pick host node2 node3
    draw_event
    pick replace false true
    case $event in
        closed) state[$host]=present ;;
        wiped | renamed) # A successor inherits the offers.
            [[ $event == wiped ]] || host_name[$host]=debian$1
            reinstall "$host" "${host_name[$host]}"
            [[ ${was[$host]} != member ]] || was[$host]=lost
            ;;
        off) ip link set "vb-$host" down ;;
    esac
    for each in node2 node3; do # and the name
        [[ ${state[$each]} == absent || ${was[$each]}:$replace != @(left:*|revoked:false) ]] || name[$each]=${host_name[$each]}
    done
    write_inventory
    if [[ ${state[$host]} == present && $event == off ]]; then
        trouble="$host: it does not answer"
    elif [[ ${state[$host]} == present && ${was[$host]} == lost && $replace == false ]]; then
        trouble="it would join beside the member ${name[$host]}"
    fi
    echo "step $1:$story, $host $event, weft_replace=$replace, versions ${version_of[node1]} ${version_of[node2]} ${version_of[node3]}"

    if [[ -n $trouble ]]; then
        check "--check foretells the failure" refuses "$trouble" --check
        check "the run fails, and names the difference" refuses "$trouble"
        ip link set "vb-$host" up
        [[ $event != off || ${was[$host]} != member ]] || within 60 reaches node1 "${name[$host]}" >/dev/null 2>&1 || true
        [[ $event == off ]] || replace=true
        event=nothing
        write_inventory
    fi
    check "--check passes" play --check
    ! has_changed || foretold_change=true
    foretold=$(changes_told)
    # Of a host that has yet to join, a check tells only that, and another version words its changes differently.
    ! told | grep -qE 'would (join|get)' || is_foreseeable=false
    check "the run passes" play
    changed() { has_changed && echo true || echo false; }
    check "--check has foretold whether it changes anything" is "$foretold_change" changed
    ! $is_foreseeable || check "and what" is "$foretold" changes_told
    check "a second run changes nothing" changes_nothing

    for each in node2 node3; do
        if [[ ${state[$each]} == present ]]; then
            was[$each]=member
        elif [[ ${was[$each]} == lost || ${was[$each]}:$event:$each == "member:off:$host" ]]; then
            was[$each]=revoked
        elif [[ ${was[$each]} == member ]]; then
            was[$each]=left
        fi
        if [[ ${state[$each]} == absent || $prune == true ]]; then is_routed[$each]=0; fi
        if [[ ${state[$each]} == present ]] && ((route[$each])); then is_routed[$each]=1; fi
    done
    [[ $event != off ]] || reinstall "$host" "${host_name[$host]}" # it was removed as dead
    if [[ $event == closed ]]; then
        close_port "$host"
        check "with its port closed, no packet arrives" eval "! reaches node1 ${name[$host]}"
        check "--check fails" refuses "$host cannot reach node1" --check -e weft_wait=15s
        check "and so does the run" refuses "node1 cannot reach $host" -e weft_wait=15s
        open_port "$host"
        check "which passes once the port is open" play -e weft_wait=2m
    fi
    check "the network is as the inventory says, by --json" within 10 matches_by_json
    check "and by packets" within 20 matches_by_packets
}

# It leaves the network in any state, so it is the last part.
part_walk() {
    local step host each story alias='' denied='' prune=false replace=false events=()
    echo "seed $seed"
    RANDOM=$seed
    version_of=([node1]=present [node2]=previous [node3]=previous)
    for host in node1 node2 node3; do
        state[$host]=present route[$host]=0 exit_offer[$host]=false mtu[$host]=1380 role[$host]=member is_routed[$host]=0
        was[$host]=member host_name[$host]=$host name[$host]=$host
    done
    write_inventory
    check "two hosts get the previous version" play
    for ((step = 1; step <= steps; step++)); do walk_step "$step"; done
}

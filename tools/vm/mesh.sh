# shellcheck shell=bash
# What the parts ask of the mesh: who sees whom how, and what became of pings.

unit=weft@weft
nodes=(node1 node2 node3)
settle_seconds=600 # emulated machines are slow, and so is whatever runs beside them

ask() { # node, path: the agent's answer, without the start of another Java
    on "$1" "/usr/lib/weft/ask /run/weft/weft/weft.sock $2"
}
member() { # node, member, expression of jq
    ask "$1" /v1/members 2>/dev/null | jq -r ".members[] | select(.name == \"$2\" and .status != \"left\") | $3"
}
sees() { [[ $(member "$1" "$2" .status) == "$3" ]]; } # node, member, status
is_ready() { ask "$1" /readyz >/dev/null 2>&1; }
reaches() { on "$1" "ping -n -q -c 1 -W 2 $2.weft" >/dev/null 2>&1; }

is_whole() { # every pair pings, and everybody shows everybody alive
    local from to
    for from in "${nodes[@]}"; do
        [[ $(ask "$from" /v1/members 2>/dev/null | jq -r '[.members[] | select(.status == "alive")] | length') == "${#nodes[@]}" ]] || return
        for to in "${nodes[@]}"; do
            [[ $from == "$to" ]] || reaches "$from" "$to" || return
        done
    done
}
await_whole() { check "all pairs ping, all are alive" within "$settle_seconds" is_whole; }

main_pid() { on "$1" "systemctl show -P MainPID $unit"; }
has_another_agent() { # node, process of before
    local now
    now=$(main_pid "$1") && [[ $now != 0 && $now != "$2" ]] && is_ready "$1"
}

ping_seconds=0.2
start_pings() { # FROM-TO…
    local pair
    for pair; do
        on "${pair%-*}" "nohup ping -n -D -i $ping_seconds ${pair#*-}.weft >/tmp/pings-${pair#*-} 2>&1 & echo \$! >/tmp/pings-${pair#*-}.pid"
    done
}

# Prints: sent, lost, most lost in a row. What is on its way while the last answer comes does not count, unless it is much.
end_pings() { # FROM-TO
    on "${1%-*}" "kill -INT \$(cat /tmp/pings-${1#*-}.pid); sleep 0.5; cat /tmp/pings-${1#*-}" | tee "$work/pings-$1" | awk '
        match($0, /icmp_seq=[0-9]+/) && /bytes from/ {
            number = substr($0, RSTART + 9, RLENGTH - 9) + 0
            if (!(number in seen)) { seen[number] = 1; if (number > last) last = number }
        }
        / packets transmitted/ { sent = $1 }
        END {
            if (sent - last > 15 || !last) last = sent
            for (number = 1; number <= last; number++) {
                row = number in seen ? 0 : row + 1
                if (row > 0) lost++
                if (row > most) most = row
            }
            print sent + 0, lost + 0, most + 0
        }'
}

none_lost() { # FROM-TO…
    local pair sent lost most
    for pair; do
        read -r sent lost most < <(end_pings "$pair")
        figure "${pair/-/ → }: pings sent" "$sent" "" ">= 5"
        figure "${pair/-/ → }: pings lost" "$lost" "" "= 0"
        ((lost == 0)) || explain_loss "$pair" >&2
    done
}

# Tells an agent's doing from the emulator's: what both agents logged around the first gap, and where packets were dropped.
explain_loss() { # FROM-TO
    local node second
    second=$(awk -F '[][.=]' '/bytes from/ && match($0, /icmp_seq=[0-9]+/) {
        second = $2
        if (substr($0, RSTART + 9, RLENGTH - 9) + 0 > ++expected) exit
    } END { print second + 0 }' "$work/pings-$1")
    echo "--- the first gap ended at $second; the links of the emulator:"
    ip -s link
    for node in "${1%-*}" "${1#*-}"; do
        echo "--- $node"
        on "$node" "journalctl --no-pager -o short-unix --since @$((second - 30)) --until @$((second + 5)); ip -s link; nstat -as" || true
    done
}

gap() { # FROM-TO, longest interruption allowed in seconds
    local sent lost most
    read -r sent lost most < <(end_pings "$1")
    figure "${1/-/ → }: pings sent" "$sent" "" ">= 5"
    figure "${1/-/ → }: longest interruption" "$(awk "BEGIN { print $most * $ping_seconds }")" s "<= $2"
}

stopwatch() { started=$(date +%s%N); }
elapsed() { awk "BEGIN { printf \"%.1f\", ($(date +%s%N) - $started) / 1e9 }"; }

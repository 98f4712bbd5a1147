# shellcheck shell=bash
# ./run bench: starts the programs of the module bench.

bench_usage() {
    cat <<'TEXT'
Usage: ./run bench NAME [OPTION…]

  reconcile [--peers 500] [--runs 5] [--json FILE]
                  how fast an interface with many peers is as it should be; beside wg syncconf
  commands [--runs 20] [--json FILE]
                  how soon commands have answered; beside wg show and Java's own hello
  agent [--parts start,rest,ledger,join] [--nodes 10] [--runs 5] [--settle 180] [--json FILE]
                  how fast an agent starts, also with a long ledger; memory and CPU at rest; a newcomer's first ping
  history [--runs 5] [--weft FILE] [--beside FILE] [--json FILE]
                  an agent with five years of history, and with a tenth: start, previews, revocations, scrapes, a newcomer
  chat [--nodes 3,10] [--runs 3] [--json FILE]
                  the chat over a real mesh: messages a second, latency beside a TCP echo, recovery, memory
  membership [--nodes 3,10] [--runs 5] [--serf-profile matched] [--json FILE]
                  fleet's kills, silences and leaves, more often; beside Serf if that is here, also with timers like Weft's
  fleet [--nodes 10,100] [--parts rest,join,kill,loss,silence,leave,split,restart] [--settle 180] [--rest 60] [--earlier] [--mixed] [--json FILE]
                  a large mesh of whole agents: coming up, rest, a join, a kill, a split, a restart of all; beside Serf if that is here,
                  with --earlier beside the previous version, and with --mixed beside a mesh that is half of each
  waiting [--nodes 4] [--cases up,half,offline,metered] [--settle 180] [--rest 80] [--runs 3] [--beside FILE] [--json FILE]
                  traffic, CPU and wake-ups of idle agents: all up, half switched off, without a network, and metered; beside Serf
  strain [--only starved|far] [--minutes 10] [--mixed] [--json FILE]
                  whether agents stay calm with a tenth of the CPU, and with 300 ms and packet loss between them
  scale [--nodes 100,1000] [--loss 0,20] [--faults | --soak] [--json FILE]
                  failure detection in simulated meshes of up to 10,000 nodes, beside SWIM's and memberlist's rules
  coordinator [--machines 1000,5000] [--kills 5] [--json FILE]
                  one coordinator and all its machines: memory, CPU, how soon a killed one is known; beside no coordinator
  rules [--nodes 10] [--runs 10] [--turns 40] [--rules 1000] [--json FILE]
                  access rules: how soon all members enforce new ones, and what a thousand cost a transfer
  resolver [--earlier] [--json FILE]
                  DNS through an agent: single queries, bursts, loss, a slow server and a rate limit; beside dnsmasq and no forwarder;
                  --earlier measures the previous version instead
  matrix [--only weft|nebula] [--json FILE]
                  each kind of NAT against each: the path, the time to the first ping, and 10 MB; beside Nebula
  paths [--runs 5] [--earlier] [--json FILE]
                  throughput on a direct path, through a relay, and over TCP; beside plain WireGuard and Nebula,
                  and with --earlier beside the previous version
  page [--nodes 10] [--runs 3] [--json FILE]
                  what an agent spends while a browser shows its page, and while none does
  endurance [--nodes 10] [--minutes 60] [--json FILE]
                  whether agents at rest take more in the end than in the beginning
  --check         the benches that have limits (commands, agent, history, reconcile, rules, endurance), before a release;
                  takes over an hour, and fails when a limit is missed

For example: ./run bench membership --nodes 3 --runs 1
TEXT
}

# Everything happens in namespaces of its own, which end with the bench, whatever becomes of it.
bench() {
    local folder code=0 argument absolute=()
    local class labs="" flags=(-XX:+UseSerialGC)
    case ${1:-} in
        "" | help | --help | -h)
            bench_usage
            return
            ;;
        --check)
            tool check bench endurance
            return
            ;;
        commands) class=dev.weft.bench.lab.CommandBench ;;
        membership) class=dev.weft.bench.fleet.MembershipBench ;;
        fleet) class=dev.weft.bench.fleet.FleetBench ;;
        waiting) class=dev.weft.bench.fleet.WaitingBench ;;
        strain) class=dev.weft.bench.fleet.StrainBench ;;
        reconcile) class=dev.weft.bench.reconcile.ReconcileBench ;;
        agent) class=dev.weft.bench.lab.AgentBench ;;
        history) class=dev.weft.bench.lab.HistoryBench ;;
        chat) class=dev.weft.bench.lab.ChatBench ;;
        rules) class=dev.weft.bench.lab.RulesBench ;;
        resolver) class=dev.weft.bench.lab.ResolverBench ;;
        matrix) class=dev.weft.bench.reach.MatrixBench ;;
        paths) class=dev.weft.bench.reach.PathsBench ;;
        page) class=dev.weft.bench.lab.PageBench ;;
        endurance) class=dev.weft.bench.lab.EnduranceBench ;;
        scale) class=dev.weft.bench.scale.ScaleBench ;;
        coordinator) class=dev.weft.bench.coordinator.CoordinatorBench ;;
        *) fail "there is no bench \"$1\"" "./run bench --help lists them" ;;
    esac
    shift
    while (($# > 0)); do # the measuring process has another working folder than the caller
        argument=$1
        shift
        absolute+=("$argument")
        if [[ $argument == --json && $# -gt 0 ]]; then
            absolute+=("$(cd "$caller" && realpath -m -- "$1")")
            shift
        fi
    done
    if [[ $class == *.ScaleBench || $class == *.CoordinatorBench ]]; then
        without_root "$class" ${absolute[@]+"${absolute[@]}"}
        return
    fi
    require_lab_tools
    [[ $class != *.PageBench ]] || require_browser
    [[ $class != *.reach.* ]] || command -v iperf3 >/dev/null || install_programs iperf3
    [[ $class != *.reach.* ]] || hash nebula fping 2>/dev/null || install_programs nebula fping
    [[ $class != *.StrainBench ]] || hash vde_switch wirefilter 2>/dev/null || install_programs vde-switch vde-wirefilter
    [[ $class != *.ResolverBench ]] || require_programs dnsmasq:dnsmasq-base
    [[ " ${absolute[*]-} " != *" --"@(earlier|mixed)" "* ]] || tool versions
    [[ " ${absolute[*]-} " != *" --serf-profile"[\ =]"matched "* ]] || require_matched_serf
    compile_tool bench
    folder=$(mktemp -d)
    if [[ $class == *.ChatBench ]]; then # its stores are to wait for a disk; /tmp and /run may be memory
        rmdir "$folder"
        folder=$(mktemp -d "$root/$logs/bench.XXXXXX")
        labs=$folder
    fi
    trap 'as_root rm -rf "$folder"' EXIT
    if [[ $class == *.ReconcileBench ]]; then # parts of the agent, so Java gets its flags
        read -ra flags < <(WEFT_JAVA="echo" "$launcher" agent)
        flags=("${flags[@]:0:${#flags[@]}-4}") # without the jar, its class and the command
    fi
    as_root unshare --net --mount --pid --fork --kill-child --mount-proc \
        bash -c "$(declare -f measure); measure \"\$@\"" measure "$labs" \
        "$JAVA_HOME/bin/java" "${flags[@]}" \
        -cp "$jar:$lab_jar:bench/target/classes:agent/target/test-classes:controlplane/target/test-classes:messaging-app/target/test-classes" \
        "$class" "$folder" \
        ${absolute[@]+"${absolute[@]}"} || code=$?
    as_root rm -rf "$folder"
    trap - EXIT
    return "$code"
}

# Serf has profiles but no settings for its timers, so Debian's source is built with one more profile. With it, a probe and the
# shortest suspicion take 2.3 s together, as they do in a mesh of up to ten Weft nodes.
require_matched_serf() {
    local gopath=/usr/share/gocode program=github.com/hashicorp/serf/cmd/serf folder=$root/target/serf
    local original=$gopath/src/$program/command/agent/command.go
    [[ -f $original ]] && command -v go >/dev/null || install_programs golang-go golang-github-hashicorp-serf-dev
    mkdir -p "$folder"
    sed '/switch config.Profile {/r /dev/stdin' "$original" >"$folder/command.go" <<'GO'
case "matched":
    serfConfig.MemberlistConfig = memberlist.DefaultLANConfig()
    serfConfig.MemberlistConfig.ProbeInterval = 460 * time.Millisecond
    serfConfig.MemberlistConfig.ProbeTimeout = 150 * time.Millisecond
    serfConfig.MemberlistConfig.SuspicionMaxTimeoutMult = 2
GO
    printf '{"Replace": {"%s": "command.go"}}\n' "$original" >"$folder/overlay.json"
    step "Building Serf with Weft's timers" serf "see the lines above" \
        env --chdir="$folder" GO111MODULE=off GOPATH="$gopath" GOCACHE="$folder/cache" CGO_ENABLED=0 \
        go build -overlay overlay.json -o bin/serf "$program"
    PATH=$folder/bin:$PATH
}

# All of it is simulated, or runs over loopback.
without_root() { # class, options…
    compile_tool bench
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Dbench.weft="$launcher" -cp "$jar:$lab_jar:bench/target/classes:simulator/target/classes:controlplane/target/test-classes" "$@"
}

measure() { # a folder for the labs or nothing, command…: inside the namespaces
    mount -t tmpfs none /run # wireguard-go keeps its sockets there, and the lab its folders
    if [[ -n $1 ]]; then
        mkdir -m 0700 /run/weft-lab
        mount --bind "$1" /run/weft-lab
    fi
    shift
    ip link set lo up
    ip address add 198.18.0.0/16 dev lo
    exec "$@"
}

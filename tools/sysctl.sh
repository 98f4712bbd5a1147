# shellcheck shell=bash
# The network settings that most distributions ship, from systemd's 50-default.conf. Debian 12 keeps the kernel's blank defaults,
# which hide faults that users would meet.

# shellcheck disable=SC2034 # for those who source this
sysctl_file=/etc/sysctl.d/90-lab.conf

# Loose (2), as systemd has it; every second machine is strict (1), as Red Hat's are.
usual_rp_filter() { echo $(($1 % 2 + 1)); } # the machine's number

# "all" is included: the kernel goes by the larger of it and the interface's value, and a container inherits it from its host.
network_settings() { # rp_filter
    local scope
    for scope in all default '*'; do
        printf 'net.ipv4.conf.%s.%s\n' "$scope" "rp_filter = $1" "$scope" "accept_source_route = 0" "$scope" "promote_secondaries = 1"
    done
    echo "net.ipv4.ping_group_range = 0 2147483647"
}

# Asks the kernel, because systemd passes over a setting that it cannot apply.
has_network_settings() { # rp_filter, a command that gives its last argument to a shell on the machine…
    local files="conf/*/rp_filter conf/*/accept_source_route conf/*/promote_secondaries ping_group_range"
    "${@:2}" "cd /proc/sys/net/ipv4 && grep . $files" | awk -F : -v rp_filter="$1" '
        BEGIN {
            wanted["rp_filter"] = rp_filter; wanted["accept_source_route"] = 0; wanted["promote_secondaries"] = 1
            wanted["ping_group_range"] = "0\t2147483647"
        }
        { name = $1; sub(/.*\//, "", name) }
        name in wanted {
            seen[name] = 1
            if ($2 != wanted[name]) { print "/proc/sys/net/ipv4/" $1 " is " $2 " instead of " wanted[name]; wrong = 1 }
        }
        END {
            for (name in wanted) if (!(name in seen)) { print name " cannot be read"; wrong = 1 }
            exit wrong
        }' >&2
}

# shellcheck shell=bash
# Figures of a run: told as they come, kept in $work/figures, printed as a table or as JSON in the end.

figure() { # what, value, unit, what it has to be: "= 0", "<= 30", ">= 0.8", or nothing
    local verdict=ok
    [[ -z $4 ]] || awk -v have="$2" -v want="${4#* }" -v how="${4%% *}" 'BEGIN {
        if (have == "" || how != "=" && have !~ /^[0-9]+([.][0-9]+)?$/) exit 1 # "null" would count as 0
        exit !(how == "=" ? have == want : how == "<=" ? have + 0 <= want + 0 : have + 0 >= want + 0)
    }' || verdict=FAILED
    [[ -n $4 || -n $2 ]] || verdict=FAILED
    printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$part" "$1" "${2:--}" "$3" "${4:--}" "$verdict" >>"$work/figures"
    printf '  %-7s %s: %s %s\n' "$verdict" "$1" "${2:--}" "$3" >&2
}

check() { # what holds, command…
    local text=$1
    shift
    if "$@" >"$work/out" 2>&1; then
        figure "$text" yes "" "= yes"
    else
        figure "$text" no "" "= yes"
        tail -n 20 "$work/out" | sed 's/^/          /' >&2
    fi
}

all_is_well() { ! grep -q $'\tFAILED$' "$work/figures"; }

print_table() {
    printf 'PART\tWHAT\tVALUE\tUNIT\tWANTED\t\n' | cat - "$work/figures" | column -t -s $'\t'
}

print_json() {
    jq -R -s '{figures: [split("\n")[] | select(length > 0) | split("\t")
        | {part: .[0], what: .[1], value: (.[2] | tonumber? // .), unit: .[3], wanted: .[4], ok: (.[5] == "ok")}]}' "$work/figures"
}

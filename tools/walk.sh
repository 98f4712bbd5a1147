# shellcheck shell=bash
# ./run walk: new seeds for the walk of a network's life.

walk() {
    local minutes=10 from=$((RANDOM * 32768 + RANDOM)) options=()
    local example="for example: ./run walk --minutes 30 --from 1000, or ./run walk --seed 7 --verbose"
    while (($# > 0)); do
        case $1 in
            --minutes | --from | --seed)
                [[ ${2:-} =~ ^(0|[1-9][0-9]{0,14})$ ]] || fail "$1 needs a number" "$example"
                case $1 in
                    --minutes) minutes=$2 ;;
                    --from) from=$2 ;;
                    --seed) from=$2 minutes=0 ;;
                esac
                shift
                ;;
            --verbose) options+=(-Dworld.verbose=true) ;;
            *) fail "walk does not know the option $1" "$example" ;;
        esac
        shift
    done
    # A life spreads its time over much code, so the optimizing compiler pays off only after several, and is told to inline less.
    local java='-Xmn256m -XX:+UseTransparentHugePages -XX:InlineSmallCode=1000 -XX:FreqInlineSize=100 -XX:MaxInlineLevel=6'
    ((minutes > 0)) || java='-Xmn256m -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=200m'
    quick_starts=false
    build
    say "Walks from seed $from on. None begins after $minutes min, and a red one says how to repeat it."
    locked maven -ntp "${quiet[@]}" -pl agent -am '-Dtest=LifeWalkTest#newSeeds' -DexcludedGroups=lab "-Dtest.javaOptions=$java" \
        -Dmaven.test.redirectTestOutputToFile=false "-Dlife.from=$from" "-Dlife.minutes=$minutes" "${options[@]}" test </dev/null
}

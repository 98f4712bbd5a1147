# shellcheck shell=bash
# A pass of ./run test is one run of Surefire over classes that are built already.

reports=target/test-reports
recorded_times=tools/test-times
unrecorded_seconds=60

summary() { "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 -cp lab/target/test-classes dev.weft.house.RunSummary "$@"; }

# Surefire announces every module, also those in which a pass has nothing to run.
without_banners() { sed -uE 's/\x1b\[0m//g; /^\[INFO\] *(-*|T E S T S|Results:|Tests are skipped.|Tests run: 0, .*)$/d'; }

# What a pass starts Maven with. Linux shares the processors among sessions first (autogroups), and each agent of a lab has one of its own,
# so a low priority takes a session, too. Ctrl-C does not reach that session, but ends its parent.
runner=()
idle_session=(setsid --fork --wait setpriv --pdeathsig TERM
    sh -c '[ ! -w /proc/self/autogroup ] || echo 19 >/proc/self/autogroup; exec "$@"' sh chrt --idle 0)

# A test that fails does not fail its pass; a JVM that crashes does. Each JVM takes one class after the other.
pass() { # name, how many JVMs, an expression of JUnit tags, patterns of classes, options of Maven
    local name=$1 forks=$2 tags=$3 classes=$4 started=$SECONDS
    shift 4
    local folder=$reports/$name code=0
    mkdir -p "$folder"
    # A job in the background would otherwise ignore Ctrl-C.
    env --default-signal=INT "${runner[@]}" mvn -B -Dstyle.color=never -ntp "${quiet[@]}" -Ptest-pass "$@" \
        "-Dtest.pass=$name" "-DforkCount=$forks" "-Dgroups=$tags" -DexcludedGroups= ${classes:+"-Dtest=$classes"} test </dev/null |
        tee "$folder/maven.log" | without_banners || code=$?
    echo "The pass \"$name\" took $((SECONDS - started)) s." | tee "$folder/took" >&2
    if ((code != 0)); then
        printf '%s\n' "the pass \"$name\" broke off; $folder/maven.log says why" >"$folder/broken"
        sed -n '/Crashed tests:/{n;s/^\[ERROR\] /     crashed: /p;}' "$folder/maven.log" | sort -u >>"$folder/broken"
    elif grep -qE '<<< (FAILURE|ERROR)!' "$folder/maven.log" && [[ -z $(summary failed "$folder") ]]; then
        printf '%s\n' "a test failed in the pass \"$name\", but no report says so; see $folder/maven.log" >"$folder/broken"
    fi
}

test_classes() { find "$@" -path '*/src/test/java/*' -name '*Test.java' | sed 's,.*/src/test/java/,,; s,\.java$,,; s,/,.,g' | sort; }

# Surefire starts the classes by the times in this file, the longest first.
write_order() {
    test_classes agent messaging-app lab | awk -v records="$recorded_times" -v usual="$unrecorded_seconds" '
        FILENAME == records { if ($1 > 0) seconds[$2] = $1; next }
        { print "1," ($0 in seconds ? seconds[$0] : usual) "," $0 }' "$recorded_times" - >lab/target/.surefire-order
}

# The steps of the last gate, as lines like "310 step:test".
step_times() {
    [[ ! -f $logs/gate-steps ]] || awk -F '\t' '
        $1 == "began" { began[$2] = $3 }
        $1 == "ended" { name = $2; sub(/ -D.*/, "", name); gsub(/ +/, ",", name); print $3 - began[$2], "step:" name }' "$logs/gate-steps"
}

# A class that did not run keeps its time, and one that no longer exists loses it. A class that has never run here has 0.
record_times() {
    local measured
    [[ -d $reports/lab ]] || fail "there are no reports of labs in $reports" ".ci/run and ./run test --all make them"
    measured=$(summary times "$reports" && step_times)
    awk 'NF == 1 { seconds[$1] = 0; next } $2 in seconds || $2 ~ /^step:/ { seconds[$2] = $1 } END { for (name in seconds) print seconds[name], name }' \
        <(test_classes ./*/src) "$recorded_times" - <<<"$measured" | LC_ALL=C sort -k 2 >"$logs/test-times"
    cat "$logs/test-times" >"$recorded_times"
    say "$recorded_times has the times of $(wc -l <"$recorded_times") classes and steps, $(grep -c . <<<"$measured") of them from the last run."
}

# The module lab runs the lab tests of agent and messaging-app with its own, so that they share one queue.
# The optimising compiler would only take the processors from the agents, and the tests themselves mostly wait.
lab_pass() {
    write_order
    pass "$@" -Plab-pool -pl lab -am -Dtest.javaOptions=-XX:TieredStopAtLevel=1
}

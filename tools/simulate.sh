# shellcheck shell=bash
# ./run simulate: starts the program of the module simulator.

simulate() {
    quick_starts=false
    compile_tool simulator
    exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC \
        -cp "$chat_jar:simulator/target/classes:controlplane/target/test-classes:messaging-app/target/test-classes" \
        dev.weft.simulator.Simulator "$@"
}

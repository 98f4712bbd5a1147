package dev.weft.house.planted.agent.reconcile;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.machine.Machine;
import java.util.List;

/** Planted: changes the kernel although it is not the applier. */
public final class SecondApplier {

    private SecondApplier() {}

    public static void throughMachine(Machine machine) {
        machine.deleteInterface("wg0");
    }

    public static void throughProgram(CommandRunner runner) {
        runner.run(List.of("ip", "link", "delete", "wg0"));
    }
}

package dev.weft.bench.fleet;

import dev.weft.bench.EarlierVersion;
import dev.weft.lab.Lab;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.util.List;

/** Complete agents of version 0.3, whose own commands create the state folders. */
final class EarlierFleet extends WeftFleet {
    private final Lab earlier = lab.runBy(EarlierVersion.V0_3.launcher());

    EarlierFleet(int hosts) {
        super(hosts);
    }

    @Override
    String name() {
        return "Weft 0.3";
    }

    @Override
    void found(int count) {
        run(1, "weft", "init", "--network", "lab");
        earlier.start(List.of(1));
        for (int number = 2; number <= count; number++) {
            enrol(number);
            join(number);
        }
    }

    @Override
    void enrol(int number) {
        run(number, "weft", "join", run(1, "weft", "invite").strip());
    }

    @Override
    void restart(List<Integer> nodes) {
        earlier.start(nodes);
    }

    private String run(int number, String... command) {
        LabTool.Outcome outcome = earlier.attempt(number, List.of(command));
        if (outcome.exitCode() != 0) {
            throw new LabException("weft %s of version 0.3 failed: %s".formatted(command[1], outcome.errors()));
        }
        return outcome.output();
    }
}

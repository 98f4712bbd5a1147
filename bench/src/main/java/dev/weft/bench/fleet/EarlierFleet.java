package dev.weft.bench.fleet;

import dev.weft.bench.EarlierVersion;
import dev.weft.lab.Lab;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.util.List;
import java.util.stream.Collectors;

/** Whole agents of version 0.5, whose own commands create the state folders. */
final class EarlierFleet extends WeftFleet {
    private final Lab earlier = lab.runBy(EarlierVersion.V0_5.launcher());
    private final boolean isMixed;

    /** @param isMixed whether the hosts with even numbers run today's version */
    EarlierFleet(int hosts, boolean isMixed) {
        super(hosts);
        this.isMixed = isMixed;
    }

    @Override
    String name() {
        return isMixed ? "Half 0.5" : "Weft 0.5";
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
        run(number, "weft", "join", lab.agents().invite(lab.node(1), 1));
    }

    @Override
    void restart(List<Integer> nodes) {
        nodes.stream()
                .collect(Collectors.groupingBy(number -> isMixed && number % 2 == 0))
                .forEach((isToday, numbers) -> (isToday ? lab : earlier).start(numbers));
    }

    private void run(int number, String... command) {
        LabTool.Outcome outcome = earlier.attempt(number, List.of(command));
        if (outcome.exitCode() != 0) {
            throw new LabException("weft %s of version 0.5 failed: %s".formatted(command[1], outcome.errors()));
        }
    }
}

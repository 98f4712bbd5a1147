package dev.weft.bench.fleet;

import dev.weft.bench.EarlierVersion;
import dev.weft.lab.Lab;
import dev.weft.lab.MeshStart;
import java.util.List;
import java.util.stream.Collectors;

/** Whole agents of the previous version. */
final class EarlierFleet extends WeftFleet {
    private final Lab earlier = lab.runBy(EarlierVersion.previous().launcher());
    private final boolean isMixed;

    /** @param isMixed whether the hosts with even numbers run today's version */
    EarlierFleet(int hosts, boolean isMixed) {
        super(hosts);
        this.isMixed = isMixed;
    }

    @Override
    String name() {
        return (isMixed ? "Half " : "Weft ") + EarlierVersion.previous().number();
    }

    @Override
    void found(int count) {
        new MeshStart(earlier, line -> System.err.println("  " + line)).run(isMixed ? 1 : count);
        for (int number = 2; isMixed && number <= count; number++) {
            enrol(number);
            join(number);
        }
    }

    @Override
    void restart(List<Integer> nodes) {
        nodes.stream()
                .collect(Collectors.groupingBy(number -> isMixed && number % 2 == 0))
                .forEach((isToday, numbers) -> (isToday ? lab : earlier).start(numbers));
    }
}

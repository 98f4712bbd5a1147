package dev.weft.lab;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.walk.Walk;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link Walk} on real agents and packets. {@code -Dlab.productRounds} and {@code -Dlab.productSeed} choose
 * another.
 */
@Tag("lab")
@Timeout(7_200)
@LongForm
class ProductWalkLabTest {
    @Test
    void packetsListsAndPreviewsAgreeWithTheModelOfTheManual(@TempDir Path scratch) throws IOException {
        int rounds = Integer.getInteger("lab.productRounds", 1);
        long seed = Long.getLong("lab.productSeed", 1);
        Figures.report("-Dlab.productSeed=" + seed + " -Dlab.productRounds=" + rounds + " repeats this walk");
        try (LabProduct product = new LabProduct(scratch)) {
            Figures.report(new Walk(product, seed, Figures::report).run(rounds));
        }
    }
}

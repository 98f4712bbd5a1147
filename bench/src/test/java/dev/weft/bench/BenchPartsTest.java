package dev.weft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BenchPartsTest {

    @Test
    void aPercentileIsOneOfTheValues() {
        List<Long> values = List.of(40L, 10L, 30L, 20L);
        assertThat(Percentile.of(values, 50)).isEqualTo(20);
        assertThat(Percentile.of(values, 51)).isEqualTo(30);
        assertThat(Percentile.of(values, 99)).isEqualTo(40);
        assertThat(Percentile.of(List.of(7L), 1)).isEqualTo(7);
    }

    @Test
    void lowestRateCountsAsTheWorst() {
        SizedFigures figures = new SizedFigures();
        SizedFigures.Figure rate = new SizedFigures.Figure("rate", "a rate", 0, true);
        SizedFigures.Figure time = new SizedFigures.Figure("time", "a time", 1, false);
        for (double value : new double[] {5, 3, 4}) {
            figures.add(rate, 3, value);
            figures.add(time, 3, value);
        }
        figures.add(time, 10, 2);
        assertThat(figures.table())
                .containsExactly(
                        "median (worst)  3 nodes    10 nodes",
                        "a rate          4 (3)      -",
                        "a time          4.0 (5.0)  2.0");
    }

    @Test
    void aMissedRunCountsAsTheLongest() {
        Series series = new Series();
        series.add(1.0);
        series.add(3.0);
        series.add(Double.POSITIVE_INFINITY);
        assertThat(series.median()).hasValue(3.0);

        assertThat(series.text(1)).isEqualTo("3.0 (worst never)");
    }

    @Test
    void theKernelsFilesAreRead() {

        assertThat(ProcessUse.cpuSeconds("7 (a b) c) S 1 2 3 4 5 6 7 8 9 10 150 50 0"))
                .isEqualTo(2.0);
        assertThat(ProcessUse.residentMebibytes(List.of("Name: x", "VmRSS:\t    2048 kB")))
                .isEqualTo(2.0);
    }
}

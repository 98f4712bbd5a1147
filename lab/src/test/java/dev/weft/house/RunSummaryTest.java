package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSummaryTest {
    @TempDir
    Path folder;

    @Test
    void aCleanRunListsTheSlowestClassesFirst() throws IOException {
        report("unit", "QuickTest", "1.2", passed("a"), skipped("b"));
        report("labs", "SlowLabTest", "1,200.4", passed("a"));

        assertThat(summary().hasPassed()).isTrue();
        assertThat(summary().lines(7))
                .containsExactly(
                        "Slowest classes:",
                        "  1200 s  SlowLabTest",
                        "     1 s  QuickTest",
                        "All tests passed: 2 passed, 1 skipped, in 7 s.");
    }

    @Test
    void timesAreThoseOfTheFirstTryOfClassesThatRan() throws IOException {
        report("labs", "ALabTest", "0.2", passed("a"), skipped("b"));
        report("labs", "BLabTest", "30", failed("a"));
        report("labs", "LongLabTest", "0.1", skipped("a"));
        report("second-try", "BLabTest", "20", passed("a"));

        assertThat(summary().times()).containsExactly("30 dev.weft.BLabTest", "1 dev.weft.ALabTest");
    }

    @Test
    void aTestThatFailsTwiceIsNamedLast() throws IOException {
        report("labs", "ALabTest", "1", failed("a"), passed("b"));
        report("second-try", "ALabTest", "1", failed("a"), passed("b"));

        assertThat(summary().hasPassed()).isFalse();
        assertThat(summary().failedClasses()).containsExactly("dev.weft.ALabTest");
        assertThat(summary().lines(7))
                .endsWith("Failed:", "  ALabTest.a: no answer", "Tests failed: 1 failed, 1 passed, 0 skipped, in 7 s.");
    }

    @Test
    void aTestThatPassesInEitherTryIsAFlake() throws IOException {
        report("labs", "ALabTest", "1", failed("a"), passed("b"));
        report("second-try", "ALabTest", "1", passed("a"), failed("b"));

        assertThat(summary().hasPassed()).isTrue();
        assertThat(summary().lines(7))
                .endsWith(
                        "  ALabTest.a: no answer",
                        "  ALabTest.b: no answer",
                        "Passed with flakes, which need a fix: 2 flaky, 2 passed, 0 skipped, in 7 s.");
    }

    @Test
    void aFailureStandsWithoutASecondTryThatPasses() throws IOException {
        report("labs", "ALabTest", "1", failed("a"), passed("b"));
        assertThat(summary().hasPassed()).isFalse();

        report("second-try", "OtherLabTest", "1", passed("a"));
        assertThat(summary().hasPassed()).isFalse();

        report("second-try", "ALabTest", "1", passed("b"));
        assertThat(summary().hasPassed()).isFalse();

        report("second-try", "ALabTest", "1", skipped("a"), passed("b"));
        assertThat(summary().hasPassed()).isFalse();
    }

    @Test
    void aFailedSetUpNeedsTheWholeClassToPass() throws IOException {
        report("labs", "ALabTest", "1", "<testcase name=''><error type='LabException'/></testcase>");
        report("second-try", "ALabTest", "1", passed("a"), failed("b"));
        assertThat(summary().hasPassed()).isFalse();

        report("second-try", "ALabTest", "1", passed("a"), passed("b"));
        assertThat(summary().hasPassed()).isTrue();
        assertThat(summary().lines(7)).contains("  ALabTest: LabException");
    }

    @Test
    void aRunWithoutTestsDoesNotPass() throws IOException {
        assertThat(summary().hasPassed()).isFalse();
        assertThat(summary().lines(7)).singleElement().asString().startsWith("No test ran");
    }

    @Test
    void aTruncatedReportIsRefused() throws IOException {
        Files.writeString(folder.resolve("TEST-Cut.xml"), "<testsuite name='Cut' time='1'><testcase");

        assertThatThrownBy(this::summary).hasMessageContaining("TEST-Cut.xml");
    }

    private RunSummary summary() throws IOException {
        return new RunSummary(List.of(folder));
    }

    private void report(String pass, String testClass, String seconds, String... tests) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve(pass)).resolve("TEST-dev.weft." + testClass + ".xml"),
                "<testsuite name='dev.weft.%s' time='%s'>%s</testsuite>"
                        .formatted(testClass, seconds, String.join("", tests)));
    }

    private static String passed(String name) {
        return "<testcase name='" + name + "'/>";
    }

    private static String skipped(String name) {
        return "<testcase name='" + name + "'><skipped/></testcase>";
    }

    private static String failed(String name) {
        return "<testcase name='" + name + "'><failure message='&#10;no&#10;  answer'/></testcase>";
    }
}

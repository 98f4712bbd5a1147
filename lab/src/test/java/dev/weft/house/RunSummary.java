package dev.weft.house;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Reads Surefire's reports of one {@code ./run test}, decides whether the run passed, and writes its last lines. Each
 * pass of the run has a folder of its own, and {@value #SECOND_TRY} holds the classes that ran again.
 */
final class RunSummary {
    private static final String SECOND_TRY = "second-try";
    private static final int SLOWEST_SHOWN = 10;
    private static final int MAX_MESSAGE_LENGTH = 160;

    private enum Outcome {
        PASSED,
        SKIPPED,
        FAILED
    }

    private record Result(String testClass, String method, Outcome outcome, String message, boolean isSecondTry) {
        String name() {
            return simpleName(testClass) + (method.isEmpty() ? "" : "." + method);
        }
    }

    private final List<Result> results = new ArrayList<>();
    private final Map<String, Double> secondsByClass = new TreeMap<>();

    RunSummary(List<Path> folders) throws IOException {
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path report : files.filter(RunSummary::isReport).sorted().toList()) {
                    read(report);
                }
            }
        }
    }

    /**
     * {@code failed FOLDER…} prints the classes that failed, {@code times FOLDER} the seconds of those that ran, and
     * {@code verdict FOLDER SECONDS} the last lines.
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals("failed")) {
            List<Path> folders = Stream.of(arguments).skip(1).map(Path::of).toList();
            System.out.println(String.join(",", new RunSummary(folders).failedClasses()));
            return;
        }
        RunSummary summary = new RunSummary(List.of(Path.of(arguments[1])));
        if (arguments[0].equals("times")) {
            summary.times().forEach(System.out::println);
            return;
        }
        summary.lines(Long.parseLong(arguments[2])).forEach(System.out::println);
        System.exit(summary.hasPassed() ? 0 : 1);
    }

    private static boolean isReport(Path file) {
        return String.valueOf(file.getFileName()).matches("TEST-.*\\.xml");
    }

    private void read(Path report) throws IOException {
        Element suite;
        try {
            suite = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read the report " + report, e);
        }
        String testClass = suite.getAttribute("name").replaceFirst("\\$.*", "");
        boolean isSecondTry = report.resolveSibling("").endsWith(SECOND_TRY);
        if (!isSecondTry) {
            secondsByClass.merge(
                    testClass, Double.parseDouble(suite.getAttribute("time").replace(",", "")), Double::sum);
        }
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int index = 0; index < tests.getLength(); index++) {
            Element test = (Element) tests.item(index);
            Optional<Element> failure = child(test, "failure").or(() -> child(test, "error"));
            Outcome outcome = failure.isPresent()
                    ? Outcome.FAILED
                    : child(test, "skipped").isPresent() ? Outcome.SKIPPED : Outcome.PASSED;
            String message = failure.map(RunSummary::message).orElse("");
            results.add(new Result(testClass, test.getAttribute("name"), outcome, message, isSecondTry));
        }
    }

    private static Optional<Element> child(Element parent, String tag) {
        return Optional.ofNullable((Element) parent.getElementsByTagName(tag).item(0));
    }

    private static String message(Element failure) {
        String text = failure.getAttribute(failure.hasAttribute("message") ? "message" : "type")
                .strip()
                .replaceAll("\\s+", " ");
        return text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "...";
    }

    List<String> failedClasses() {
        return with(Outcome.FAILED).map(Result::testClass).distinct().toList();
    }

    /** A class whose tests were all skipped has no time. */
    List<String> times() {
        return slowestFirst()
                .filter(entry -> results.stream()
                        .anyMatch(result ->
                                result.testClass().equals(entry.getKey()) && result.outcome() != Outcome.SKIPPED))
                .map(entry -> (long) Math.ceil(entry.getValue()) + " " + entry.getKey())
                .toList();
    }

    private Stream<Map.Entry<String, Double>> slowestFirst() {
        return secondsByClass.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()));
    }

    boolean hasPassed() {
        return with(Outcome.PASSED).findAny().isPresent()
                && with(Outcome.FAILED).allMatch(this::isFlake);
    }

    /** A failure in the set-up of a class has no test that could pass later, so the whole class has to. */
    private boolean isFlake(Result failure) {
        List<Outcome> otherTry = results.stream()
                .filter(result -> result.testClass().equals(failure.testClass()))
                .filter(result -> result.isSecondTry() != failure.isSecondTry())
                .filter(result -> failure.method().isEmpty() || result.method().equals(failure.method()))
                .map(Result::outcome)
                .toList();
        return otherTry.contains(Outcome.PASSED) && !otherTry.contains(Outcome.FAILED);
    }

    List<String> lines(long seconds) {
        List<String> lines = new ArrayList<>();
        section(
                lines,
                "Slowest classes:",
                slowestFirst()
                        .limit(SLOWEST_SHOWN)
                        .map(entry ->
                                String.format(Locale.ROOT, "%4.0f s  %s", entry.getValue(), simpleName(entry.getKey())))
                        .toList());
        List<String> flakes = describe(with(Outcome.FAILED).filter(this::isFlake));
        List<String> failures = describe(with(Outcome.FAILED).filter(failure -> !isFlake(failure)));
        section(lines, "Flakes (failed in one try, passed in the other):", flakes);
        section(lines, "Failed:", failures);
        long skipped =
                with(Outcome.SKIPPED).map(RunSummary::identity).distinct().count();
        long passed = with(Outcome.PASSED).map(RunSummary::identity).distinct().count();
        String counts = "%s passed, %s skipped, in %s s".formatted(passed, skipped, seconds);
        if (!failures.isEmpty()) {
            lines.add("Tests failed: " + failures.size() + " failed, " + counts + ".");
        } else if (passed == 0) {
            lines.add("No test ran: none was selected, or all were skipped.");
        } else if (!flakes.isEmpty()) {
            lines.add("Passed with flakes, which need a fix: " + flakes.size() + " flaky, " + counts + ".");
        } else {
            lines.add("All tests passed: " + counts + ".");
        }
        return lines;
    }

    private Stream<Result> with(Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome);
    }

    private static String identity(Result result) {
        return result.testClass() + "#" + result.method();
    }

    /** One line for each test, also if it failed twice. */
    private static List<String> describe(Stream<Result> failures) {
        Map<String, String> lines = new TreeMap<>();
        failures.forEach(failure -> lines.put(identity(failure), failure.name() + ": " + failure.message()));
        return List.copyOf(lines.values());
    }

    private static void section(List<String> lines, String heading, List<String> entries) {
        if (!entries.isEmpty()) {
            lines.add(heading);
            entries.forEach(entry -> lines.add("  " + entry));
        }
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}

package dev.weft.agent.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads from the sources which findings have a command, and which commands a test pastes. They must be the same. */
class TriedRemediesTest {
    private static final Pattern CODE = Pattern.compile("\\bCode\\.([A-Z0-9_]+)\\b");
    private static final Pattern ATTACHES =
            Pattern.compile("\\.mendedBy\\((?!Remedy\\.PERSON\\))|Check\\.found\\([\\s\\S]*\\.with\\(");
    private static final Pattern PASTES = Pattern.compile("\\b(?:mend|paste|steps)\\([^,()]+, " + CODE);

    /** For each file with a statement that attaches a command and names no code, the codes that it is for. */
    private static final Map<String, List<Code>> INDIRECT = Map.of(
            "GuestFindings.java",
            List.of(Code.GUEST_CUT_OFF),
            "FirewallChecks.java",
            List.of(Code.FIREWALL_CLOSED, Code.MEMBERS_FILTERED, Code.FORWARDING_BLOCKED),

            // These only add the options that select the network.
            "DoctorCommand.java",
            List.of(),
            "Views.java",
            List.of());

    @Test
    void everyCommandIsPastedByATest() throws IOException {
        Set<Code> pasted = EnumSet.noneOf(Code.class);
        for (String folder : List.of("src/test/java/dev/weft/agent/access", "../lab/src/test/java")) {
            for (Path file : sources(folder)) {
                pasted.addAll(codes(PASTES, Files.readString(file)));
            }
        }
        Pattern.compile("(?m)^mend \\w+ ([a-z0-9-]+)")
                .matcher(Files.readString(Path.of("../packaging/test/evening")))
                .results()
                .forEach(found -> pasted.add(Code.of(found.group(1)).orElseThrow()));

        assertThat(pasted).containsExactlyInAnyOrderElementsOf(withCommand());
        List<String> others = Stream.of(Code.values())
                .filter(code -> !pasted.contains(code))
                .map(Code::word)
                .toList();
        System.out.printf(
                "%d findings have a command; %d need a person or nothing: %s%n", pasted.size(), others.size(), others);
    }

    @Test
    void noAdviceHasThePersonRestartAUnit() {
        assertThat(Code.values())
                .allSatisfy(code -> assertThat(code.advice()).doesNotContain("@NAME", "systemctl restart"));
    }

    private static Set<Code> withCommand() throws IOException {
        Set<Code> codes = EnumSet.allOf(Code.class);
        codes.removeIf(code -> code.remedy().steps().isEmpty());
        INDIRECT.values().forEach(codes::addAll);
        List<String> indirect = new ArrayList<>();
        for (Path file : sources("src/main/java")) {
            for (String statement : Files.readString(file).split(";\n", -1)) {
                if (ATTACHES.matcher(statement).find()) {
                    List<Code> named = codes(CODE, statement);
                    codes.addAll(named);
                    if (named.isEmpty()) {
                        indirect.add(String.valueOf(file.getFileName()));
                    }
                }
            }
        }
        assertThat(indirect)
                .as("name the code where its command is attached")
                .containsExactlyInAnyOrderElementsOf(INDIRECT.keySet());
        return codes;
    }

    private static List<Code> codes(Pattern pattern, String source) {
        return pattern.matcher(source)
                .results()
                .map(found -> Code.valueOf(found.group(1)))
                .toList();
    }

    private static List<Path> sources(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}

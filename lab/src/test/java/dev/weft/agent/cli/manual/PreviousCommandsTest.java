package dev.weft.agent.cli.manual;

import dev.weft.agent.cli.Weft;
import dev.weft.agent.testing.PreviousOffer;
import java.io.InputStream;
import java.util.Map;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Scripts that were written for the previous version go on working. */
class PreviousCommandsTest {
    @Test
    void everyCommandAndOptionStillExists() throws Exception {
        SortedSet<String> now = CommandLines.of("weft", Weft.commandLine(InputStream.nullInputStream(), Map.of()));
        CommandLine chat = Manual.program("dev.weft.chat.cli.WeftChat");
        now.addAll(CommandLines.of("weft-chat", chat));

        PreviousOffer.assertKept(
                PreviousOffer.read("commands.txt")
                        .lines()
                        .flatMap(PreviousCommandsTest::commandLines)
                        .toList(),
                now);
    }

    /** A row has a command, and then all that may follow it: {@code weft ip | --json | VALUE}. */
    private static Stream<String> commandLines(String row) {
        String[] parts = row.split(" \\|", -1);
        return Stream.concat(Stream.of(""), Stream.of(parts).skip(1)).map(rest -> parts[0] + rest);
    }
}

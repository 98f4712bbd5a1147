package dev.weft.agent.cli.manual;

import dev.weft.agent.cli.Weft;
import dev.weft.agent.testing.OfferOfVersion01;
import java.io.InputStream;
import java.util.Map;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Scripts that were written for version 0.1 go on working. */
class CommandsOfVersion01Test {
    @Test
    void everyCommandAndOptionStillExists() throws Exception {
        SortedSet<String> now = CommandLines.of("weft", Weft.commandLine(InputStream.nullInputStream(), Map.of()));
        CommandLine chat = Manual.program("dev.weft.chat.cli.WeftChat");
        now.addAll(CommandLines.of("weft-chat", chat));

        OfferOfVersion01.assertKept("commands.txt", now);
    }
}

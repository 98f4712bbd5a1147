package dev.weft.agent.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SudoWriterTest {
    /** A caret marks where sudo belongs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "weft: nobody is called 'weft'; '^weft members' lists them, for $1",
                "on an owner: ^weft exit approve home",
                "check with ^weft status, or found another (^weft init --range)",
                "Run here: sudo weft up",
                "another weft process answers for .weft itself",
                "run 'weft --instance office page --open' without sudo",
                "allow anna to all # see 'weft rules log'\nThen run '^weft rules keep'",
            })
    void onlyCommandsGetSudo(String marked) {
        StringWriter shown = new StringWriter();
        new SudoWriter(new PrintWriter(shown)).println(marked.replace("^", ""));
        assertThat(shown).hasToString(marked.replace("^", "sudo ") + "\n");
    }
}

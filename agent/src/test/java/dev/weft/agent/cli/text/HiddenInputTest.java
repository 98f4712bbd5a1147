package dev.weft.agent.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenInputTest {
    private final List<String> commands = new ArrayList<>();
    private final StringWriter prompts = new StringWriter();

    private String ask(String typed, boolean hasStty) {
        CommandRunner runner = new CommandRunner() {
            @Override
            public String run(List<String> command, String input) {
                commands.add(String.join(" ", command));
                if (!hasStty) {
                    throw new MachineException(command + " failed");
                }
                return "";
            }

            @Override
            public boolean has(String program) {
                return hasStty;
            }
        };
        return new HiddenInput(
                        new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                        new PrintWriter(prompts),
                        runner)
                .ask("Token: ", text -> text.replace("\n", "").equals("abcdef"));
    }

    @Test
    void theTerminalHidesWhatIsTypedAndShowsItAgainAfterwards() {
        assertThat(ask("abcdef\nnot read\n", true)).isEqualTo("abcdef\n");
        assertThat(commands).containsExactly("stty -F /dev/tty -echo", "stty -F /dev/tty echo");
        assertThat(prompts.toString()).startsWith("Token: ").doesNotContain("abc");
    }

    @Test
    void wrappedInputIsReadUntilCompleteOrAnEmptyLine() {
        assertThat(ask("abc\ndef\nmore\n", true)).isEqualTo("abc\ndef\n");
        assertThat(ask("abc\n\nmore\n", true)).isEqualTo("abc\n\n");
        assertThat(ask("abc", true)).isEqualTo("abc\n");
    }

    @Test
    void inputIsReadEvenIfEchoCannotBeDisabled() {
        assertThat(ask("abcdef\n", false)).isEqualTo("abcdef\n");
    }

    @Test
    void aSecretThatHasLostItsEndIsNotMetWithSilence() {
        ask("abc\ndef\n", true);
        assertThat(prompts.toString()).as("the rest was pasted with it").doesNotContain("incomplete");

        ask("abc\n", true);
        assertThat(prompts.toString()).containsOnlyOnce("incomplete").doesNotContain("abc");
    }
}

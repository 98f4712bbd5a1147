package dev.weft.chat.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.terminal.model.Input;
import java.util.List;
import org.junit.jupiter.api.Test;

class InputTest {
    private static final List<String> NAMES = List.of("beta", "bella", "gamma");

    @Test
    void lineWithoutACommandIsAMessage() {
        assertThat(Input.read("hello /dm")).isEqualTo(new Input.Say("hello /dm"));
        assertThat(Input.read("//etc/hosts")).isEqualTo(new Input.Say("/etc/hosts"));
    }

    @Test
    void commandsAreParsed() {
        assertThat(Input.read("/dm beta  the key")).isEqualTo(new Input.Direct("beta", "the key"));
        assertThat(Input.read("/search spare switch")).isEqualTo(new Input.Search("spare switch"));
        assertThat(Input.read("/explain")).isEqualTo(new Input.Explain(""));
        assertThat(Input.read("/to")).isEqualTo(new Input.SetRecipient("everyone"));
        assertThat(Input.read("/quit")).isEqualTo(new Input.Quit());
    }

    @Test
    void invalidCommandIsRejectedWithAReason() {
        assertThat(Input.read("/dm beta")).isInstanceOf(Input.Invalid.class);
        assertThat(Input.read("/search")).isInstanceOf(Input.Invalid.class);
        assertThat(((Input.Invalid) Input.read("/frobnicate")).why()).contains("/frobnicate", "/help");
    }

    @Test
    void commandsAndNamesAreCompleted() {
        assertThat(Completion.complete("/dm", NAMES)).contains("/dm ");
        assertThat(Completion.candidates("/d", NAMES)).containsExactly("/delete", "/dm");
        assertThat(Completion.complete("/dm g", NAMES)).contains("/dm gamma ");
        assertThat(Completion.complete("/dm b", NAMES)).contains("/dm be");
        assertThat(Completion.complete("/dm be", NAMES))
                .as("the candidates share no longer prefix")
                .isEmpty();
        assertThat(Completion.candidates("/dm be", NAMES)).containsExactly("bella", "beta");
        assertThat(Completion.complete("/to e", NAMES)).contains("/to everyone ");
        assertThat(Completion.complete("hello b", NAMES)).isEmpty();
        assertThat(Completion.complete("hello @ga", NAMES)).contains("hello @gamma ");
        assertThat(Completion.complete("/dm beta\n@a", NAMES)).contains("/dm beta\n@all ");
        assertThat(Completion.complete("/mute ga", NAMES)).contains("/mute gamma ");
        assertThat(Completion.complete("/dm beta the ga", NAMES)).isEmpty();
    }

    @Test
    void everyCommandOfTheHelpIsKnown() {
        assertThat(Input.COMMANDS)
                .allSatisfy(help -> assertThat(Input.read(help.usage().replaceAll("\\bN\\b", "1")))
                        .isNotInstanceOf(Input.Invalid.class));
    }
}

package dev.weft.chat.terminal.model;

import dev.weft.chat.text.SafeText;
import java.util.List;

/**
 * Who would get the line that is being typed.
 *
 * @param name for the prompt; empty if the line sends nothing
 * @param description for the line above the prompt
 */
public record Recipient(String name, String description) {
    static final String EVERYONE = "Everyone";

    private static final Recipient NOBODY = new Recipient("", "/help lists the commands");

    public static Recipient of(ScreenState screenState) {
        String line = screenState.editor.text();
        // Assume a text if there is none yet, so that the recipient shows as soon as it is named.
        Input typed = Input.read(line);
        Input input = typed instanceof Input.Invalid ? Input.read(line + " text") : typed;
        if (input instanceof Input.Say || input instanceof Input.SendFile) {
            return screenState.recipient == null
                    ? new Recipient(EVERYONE, "to " + EVERYONE)
                    : of(screenState.recipient);
        }
        if (input instanceof Input.Direct direct) {
            List<Member> called = screenState.called(direct.name());
            return called.size() == 1 ? of(called.get(0)) : NOBODY;
        }
        if (input instanceof Input.Reply answer) {
            return of(screenState, "reply to", answer.number());
        }
        if (input instanceof Input.React react) {
            return of(screenState, "react to", react.number());
        }
        return input instanceof Input.Amend amend
                ? of(screenState, amend.text().isEmpty() ? "delete" : "edit", amend.number())
                : NOBODY;
    }

    private static Recipient of(Member to) {
        return new Recipient(to.name(), "to " + to.name() + (to.isRoom() ? " (" : " only (") + to.words() + ")");
    }

    private static Recipient of(ScreenState screenState, String action, int number) {
        return screenState
                .numbered(number)
                .map(item -> new Recipient(
                        item.conversation(), action + " " + item.author() + ": " + SafeText.line(item.text())))
                .orElseGet(() -> new Recipient("", "no message has the number " + number));
    }
}

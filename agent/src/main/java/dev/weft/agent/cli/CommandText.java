package dev.weft.agent.cli;

import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.view.AnswerText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Renders a response as the corresponding command would print it. */
public final class CommandText implements AnswerText {
    @Override
    public String of(StatusJson status, @Nullable MembersJson members, boolean withSudo, int width, boolean colour) {

        return text(width, colour, screen -> {
            if (members == null) {
                new StatusDetails(screen, withSudo).print(status);
            } else {
                new StatusSummary(status, members, screen, withSudo).print();
            }
        });
    }

    @Override
    public String of(MembersJson members, int width, boolean colour) {
        return text(width, colour, screen -> new MembersCommand().show(members, screen));
    }

    private static String text(int width, boolean colour, Consumer<Screen> page) {
        StringWriter text = new StringWriter();
        page.accept(new Screen(new PrintWriter(text), colour, Math.max(Screen.MIN_WIDTH, width), Screen.UNBOUNDED));
        return text.toString();
    }
}

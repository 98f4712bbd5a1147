package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.os.Host;
import dev.weft.program.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** A command that shows one response of the agent, once or repeatedly, as text or JSON. */
public abstract class PageCommand<T> extends WeftCommand {
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    @Option(names = "--json", description = "Print JSON; with --watch one line each time.")
    private boolean json;

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    @Option(names = "--wide", description = OutputOptions.WIDE)
    private boolean wide;

    @Option(
            names = "--watch",
            arity = "0..1",
            paramLabel = "TIME",
            fallbackValue = "2s",
            converter = DurationConverter.class,
            description = "Refresh every 2s, or as often as given, such as 10s.")
    private @Nullable Duration watch;

    protected final boolean isWide() {
        return wide;
    }

    protected abstract Call<T> source();

    protected abstract void show(T answer, Screen screen);

    @Override
    protected final void run() {
        Screen screen = Screen.of(out(), noColour, weft().environment());
        Duration pause = watch;
        if (pause == null) {
            print(screen, false);
            return;
        }
        if (pause.isZero() || pause.compareTo(MAX_PAUSE) > 0) {
            throw new ParameterException(commandLine(), "--watch takes 1s to 1d");
        }
        Watch pages = new Watch(
                screen,
                Screen::withCurrentSize,
                pause,
                commandLine().getCommandSpec().qualifiedName());
        Host.current().onSignal("watch-end", pages::end);
        pages.run(target -> print(target, true));
    }

    private void print(Screen screen, boolean compact) {
        T answer = ask(source());
        if (!json) {
            show(answer, wide ? screen.wide() : screen);
        } else if (compact) {
            screen.out().println(new String(Json.bytes(answer), StandardCharsets.UTF_8));
        } else {
            screen.out().println(Json.pretty(answer));
        }
    }
}

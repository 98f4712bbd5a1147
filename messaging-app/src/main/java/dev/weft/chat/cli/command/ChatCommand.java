package dev.weft.chat.cli.command;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Wording;
import dev.weft.chat.text.SafeText;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.HelpOption;
import dev.weft.program.command.Remedy;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class of the subcommands. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public abstract class ChatCommand implements Callable<Integer> {
    private static final int MAX_ITEMS = 500;

    @Spec
    private CommandSpec spec;

    @Mixin
    private PlaceOptions place;

    @Mixin
    HelpOption help;

    protected abstract void run() throws Exception;

    @Override
    public final Integer call() throws Exception {
        try {
            run();
            return ExitCode.DONE;
        } catch (DaemonException e) {
            if (e.status() != 0) {
                throw e;
            }
            throw new CliException(
                    "the weft-chat daemon of " + stateFolder() + " does not answer (" + e.getMessage()
                            + "): start it again with 'weft-chat run'",
                    setup(stateFolder()));
        }
    }

    protected final Remedy setup(Path folder) {
        return setup(parent(), folder, instance());
    }

    /** Names the folder unless the set-up would find it, since sudo drops the user's environment. */
    public static Remedy setup(Invocation invocation, Path folder, String instance) {
        List<String> words = new ArrayList<>(List.of("weft-chat", "setup"));
        if (!instance.equals(ChatFolders.DEFAULT_INSTANCE)) {
            words.addAll(List.of("--instance", instance));
        }
        Path home = Path.of(invocation.environment().getOrDefault("HOME", "/"));
        if (!folder.equals(ChatFolders.find(ChatFolders.statesIn(home), instance))) {
            words.addAll(List.of("--state", folder.toAbsolutePath().toString()));
        }
        return Remedy.here("To have it run now and at every boot", Remedy.quoted(words));
    }

    /** Tells a user who has two chats of the one that is not in use. */
    protected final void mentionOther(Path folder) {
        ChatFolders.other(folder).ifPresent(other -> {
            err().println("Another chat of yours, with a history of its own, is in " + other + ".");
            Remedy.here("To change to it", Remedy.quoted(List.of("weft-chat", "setup", "--state", other.toString())))
                    .lines(Remedy.needsSudo(parent().environment()))
                    .forEach(err()::println);
        });
    }

    /** The folder that an option names. */
    protected final Optional<Path> namedFolder() {
        return Optional.ofNullable(place().state)
                .or(() -> Optional.ofNullable(spec.root().findOption("--state").getValue()));
    }

    /** Says who cannot erase a message that was just deleted. */
    protected final void warnIfKept(String id) throws DaemonException {
        String words = Wording.cannotErase(daemon().explain(id).path("item"));
        if (!words.isEmpty()) {
            err().println(SafeText.line(words));
        }
    }

    /** Checks {@code --limit} against the number of items that one response may have. */
    protected final void requireLimit(int limit) {
        if (limit < 1 || limit > MAX_ITEMS) {
            throw new ParameterException(spec.commandLine(), "--limit: 1 to " + MAX_ITEMS);
        }
    }

    protected final Path stateFolder() {
        return parent().stateFolder(place().state, place().instance);
    }

    protected final String instance() {
        return parent().instance(place().instance);
    }

    /** The options may also stand between a command and its subcommand. */
    private PlaceOptions place() {
        return place.state == null && place.instance == null && spec.parent().userObject() instanceof ChatCommand outer
                ? outer.place()
                : place;
    }

    protected final CommandSpec spec() {
        return spec;
    }

    protected final Invocation parent() {
        return (Invocation) spec.root().userObject();
    }

    protected final DaemonClient daemon() {
        return new DaemonClient(new DaemonFile(stateFolder()).read(setup(stateFolder())));
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }
}

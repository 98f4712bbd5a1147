package dev.weft.program.command;

import java.util.ArrayList;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;

/** The shells for which completion scripts can be generated. */
public enum ShellCompletion {
    BASH,
    ZSH,
    FISH;

    /** The shell names as users type them. */
    public static final class Names extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        public Names() {
            for (ShellCompletion each : values()) {
                add(each.name().toLowerCase(Locale.ROOT));
            }
        }
    }

    /** Generates this shell's completion script from the command definitions. */
    public String script(CommandLine root) {
        String program = root.getCommandName();
        return switch (this) {
            case BASH -> AutoComplete.bash(program, root);
            case ZSH -> zsh(program, AutoComplete.bash(program, root));
            case FISH -> FishCompletion.of(root);
        };
    }

    /**
     * The bash script supports zsh, but replaces {@code compopt} with an alias, which a zsh completion file does not
     * see. Such a file is loaded on first use, and must also perform that first completion.
     */
    private static String zsh(String program, String bash) {
        return "#compdef " + program + "\nfunction compopt { : }\n" + bash + "\n[[ ${funcstack[1]-} != _" + program
                + " ]] || _bash_complete -o default -F _complete_" + program + "\n";
    }
}

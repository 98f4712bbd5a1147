package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.terminal.DaemonAddress;
import picocli.CommandLine.Command;

/** Prints the URL of the web page. */
@Command(
        name = "page",
        description = "Print the address of the chat's web page, with the token that lets a browser in.",
        footer = {
            "",
            "It works only in a browser on this machine. Anyone who knows it and can run programs here can read and write.",
            "",
            "Examples:",
            "  weft-chat page",
            "  xdg-open \"$(weft-chat page)\"",
        })
final class PageCommand extends ChatCommand {
    @Override
    protected void run() {
        out().println(of(new DaemonFile(stateFolder()).read(setup(stateFolder()))));
    }

    /** The token is in the fragment, which browsers never send. */
    static String of(DaemonAddress daemon) {
        return daemon.url() + "/#" + daemon.token();
    }
}

package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.page.LabPage;
import dev.weft.lab.page.PageServer;
import dev.weft.program.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the URL of the lab's page. */
@Command(
        name = "page",
        description = "Print the address of the lab's page; start the page first if it is not running.",
        footer = {
            "",
            "The page shows what each node sees, has buttons that let nodes fail, recover, leave and join, and tells",
            "what follows from that. The address contains a token: whoever has it can change the lab.",
            "",
            "Example:",
            "  weft lab page"
        })
final class PageVerb extends NamedLabVerb {
    @Option(names = LabPage.SERVE, hidden = true, description = "Be the page's server.")
    private boolean serve;

    @Override
    int run() {
        Lab lab = lab();
        if (!serve) {
            out().println(LabPage.of(lab).url());
            return ExitCode.DONE;
        }
        try (PageServer server = LabPage.serve(lab)) {
            server.await();
        }
        return ExitCode.DONE;
    }
}

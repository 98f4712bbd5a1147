package dev.weft.agent.cli;

import dev.weft.agent.cli.command.Consent;
import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.cli.command.SettingsChange;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Accepts or declines the network's domain and DNS servers on this machine. */
abstract class ConsentCommand extends JsonCommand {
    private static final int MAX_NAMED = 10;

    @Parameters(paramLabel = "DOMAIN", arity = "0..*", description = "Default: all that the network offers now.")
    private List<String> typed = new ArrayList<>();

    final void answer(boolean accepts) {
        requireRoot("decide who answers for this machine's names");
        List<DomainName> domains;
        try {
            domains = typed.isEmpty()
                    ? Consent.offered(this)
                    : typed.stream().map(DomainName::parse).toList();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(commandLine(), String.valueOf(e.getMessage()));
        }
        if (domains.isEmpty()) {
            throw new CliException("the network offers no domain and no DNS servers, so nothing was changed");
        }
        // A word such as 'all' or 'yes' is a valid top-level domain.
        for (DomainName domain : domains) {
            if (!domain.isRoot()
                    && !domain.text().contains(".")
                    && !Consent.offered(this).contains(domain)) {
                throw new CliException(
                        "the network offers no domain '" + domain.text() + "', so nothing was changed",
                        Remedy.here("For all that it offers", "weft dns " + (accepts ? "accept" : "decline")));
            }
        }
        new SettingsChange(this).print(Consent.record(this, domains, accepts), json);
        AgentConfig config = config();
        DomainConsent consent = new DomainConsent(config.acceptDomains(), config.declineDomains());
        if (accepts && !domains.stream().allMatch(consent::accepts)) {
            throw new CliException("a wider domain in declineDomains still keeps this machine from using that");
        } else if (accepts && !json) {
            out().println("The network's owners can now redirect the names in " + DomainConsent.describe(domains)
                    + ".");
        }
    }

    /** @param members null where no consent is needed */
    static String acceptedBy(@Nullable List<NamedNodeJson> members) {
        if (members == null) {
            return "all that do not decline";
        }
        return members.isEmpty()
                ? "nobody"
                : Phrases.some(members.stream().map(NamedNodeJson::name).toList(), MAX_NAMED);
    }

    /** Says how a member agrees to the domains. */
    static void printHow(List<String> domains, WeftCommand command) {
        if (!domains.isEmpty()) {
            command.lines(Remedy.here(
                            "To agree",
                            DomainConsent.command(
                                    "accept",
                                    domains.stream().map(DomainName::parse).toList())))
                    .forEach(command.out()::println);
        }
    }

    @Command(
            name = "accept",
            description = "Use the network's domain and DNS servers on this machine.",
            footer = {
                "",
                "That lets the network's owners redirect every name in those domains. It changes the setting acceptDomains.",
                "",
                "Examples:",
                "  weft dns accept",
                "  weft dns accept home.example.org"
            })
    static final class Accept extends ConsentCommand {
        @Override
        protected void run() {
            answer(true);
        }
    }

    @Command(
            name = "decline",
            description = "Do without them on this machine, and be asked no more.",
            footer = {"", "It changes the setting declineDomains.", "", "Example:", "  weft dns decline ."})
    static final class Decline extends ConsentCommand {
        @Override
        protected void run() {
            answer(false);
        }
    }
}

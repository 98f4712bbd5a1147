package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds or renews a guest. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class GuestConfigurationCommand extends ConfigurationCommand {
    @Parameters(paramLabel = "NAME", description = "Letters, digits and '-'; it becomes NAME.weft.")
    private String name;

    @Option(
            names = "--via",
            paramLabel = "GATEWAY",
            description = "The member that it connects to (default: its present gateway, or else this machine).")
    private @Nullable String gateway;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = DeadlineConverter.class,
            description = "When it stops working, such as 30d or 2027-01-31 (default: as before, or else never).")
    private @Nullable Deadline expires;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            split = ",",
            description = "A tag for the access rules; may be repeated.")
    private @Nullable List<String> tags;

    @Option(
            names = "--exit",
            negatable = true,
            description = "Send all of its traffic through the gateway, which must be an exit.")
    private @Nullable Boolean exit;

    @Option(
            names = "--no-dns",
            description = "Let the device keep its own DNS, which needs no agent but knows no names in .weft.")
    private boolean noDns;

    @Option(names = "--dns", description = "Let the device use the gateway's DNS (default: as before, or else yes).")
    private boolean dns;

    abstract Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark);

    /** Such as "Added". */
    abstract String verb();

    /** The gateway if the options do not decide it; null leaves it to the agent. */
    @Nullable
    String chooseGateway(String name) {
        return null;
    }

    @Override
    protected void run() {
        GuestsJson.Request request = new GuestsJson.Request(
                name,
                publicKey(),
                gateway == null && endpoint == null && !Boolean.TRUE.equals(exit) ? chooseGateway(name) : gateway,
                expires == null ? null : expires.left().toSeconds(),
                tags,
                exit,
                endpoint,
                (noDns || dns) ? !noDns : null);
        configure(proposal(name, request, remark()));
    }

    @Override
    String headline(GuestJson guest) {
        return verb() + " " + guest.name() + ".weft (" + guest.addresses().get(0) + ").";
    }

    @Command(
            name = "add",
            description = "Add a guest, and show its configuration as a QR code.",
            footer = {
                "",
                "Only an owner can do that. The guest must be able to reach its gateway, which can read all of its traffic.",
                "At a terminal, the command offers another gateway if this machine cannot be reached from outside.",
                "The configuration holds the guest's private key and is shown only this once.",
                "",
                "Examples:",
                "  weft guest add phone --via node1",
                "  weft guest add anna --via node1 --expires 30d --tag visitors --output anna.conf",
            })
    static final class Add extends GuestConfigurationCommand {
        @Override
        Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark) {
            return propose("Add the guest " + name + "." + remark, Api.addGuest(request));
        }

        @Override
        String verb() {
            return "Added";
        }

        @Override
        @Nullable
        String chooseGateway(String name) {
            return weft().isInteractive() ? GatewayQuestion.ask(this, name) : null;
        }
    }

    @Command(
            name = "renew",
            aliases = "move",
            description = "Give a guest a new key and configuration, perhaps at another gateway.",
            footer = {
                "",
                "Only an owner can do that. The guest keeps its name, its addresses, its place in the rules and whatever no",
                "option changes; its endpoint stays only if the gateway does. Its former configuration stops working.",
                "",
                "Examples:",
                "  weft guest renew phone",
                "  weft guest renew phone --via node3",
            })
    static final class Renew extends GuestConfigurationCommand {
        @Override
        Proposal<GuestsJson.Added> proposal(String name, GuestsJson.Request request, String remark) {
            return propose("Renew the guest " + name + "." + remark, Api.renewGuest(named(name, "guest"), request));
        }

        @Override
        String verb() {
            return "Renewed";
        }

        @Override
        void conclude(Proposal<?> signed, GuestJson guest) {
            err().println(signed.report().text());
        }
    }
}

package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.Consent;
import dev.weft.agent.cli.command.Enrolled;
import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.FreeSettings;
import dev.weft.agent.cli.command.OtherNetworks;
import dev.weft.agent.cli.command.SettingsChange;
import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.cli.text.HiddenInput;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.instance.Service;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Joins a network. */
@Command(
        name = "join",
        description = "Join a network with a token, and start the service.",
        footer = {
            "",
            "At a terminal it asks for the token, and does not show it. A token is a secret: on the command line other",
            "users of this machine can read it (ps), and the shell remembers it. Line breaks and quotation marks, as mail",
            "programs leave them, do no harm.",
            "Where systemd runs no service for it, 'weft agent' is the next step, and makes the first contact.",
            "A join that no member has answered can be repeated, also with another token. On a member, a token of",
            "its own network only tells it where the others are now.",
            "",
            "Examples:",
            "  weft join",
            "  weft join - < token.txt",
            "  weft join --token-file token.txt",
        })
public final class JoinCommand extends EnrolCommand {
    private static final String STREAM = "-";

    @Parameters(
            arity = "0..1",
            paramLabel = "TOKEN",
            description = "What 'weft invite' printed, or '-' to read it from standard input (better).")
    private @Nullable String token;

    @Option(names = "--token-file", paramLabel = "FILE", description = "Read the token from this file.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--new-identity",
            description =
                    "For a copy of a member's disk: stop using its keys, and join as a member of its own. The original stays a member.")
    private boolean newIdentity;

    @Option(
            names = "--accept-dns",
            description =
                    "Use the network's domain and DNS servers, without being asked. Its owners can then redirect those names.")
    private boolean acceptsDns;

    private Remedy consentLeft = Remedy.PERSON;
    private String found = "";

    /** Whether this machine keeps its identity, and takes only the members' addresses from the token. */
    private boolean staysMember;

    @Override
    protected void run() {
        boolean isAsked = tokenFile == null && (token == null || token.equals(STREAM)) && weft().isInteractive();
        if (!isAsked && (token == null) == (tokenFile == null)) {
            throw new ParameterException(commandLine(), "give a token: '-' for standard input, or --token-file FILE");
        }
        requireAccess();
        if (acceptsDns && !startsService()) {
            throw new ParameterException(
                    commandLine(),
                    "--accept-dns needs the service to start, to learn what the network offers; run 'weft dns accept' once the agent runs");
        }
        found = isAsked ? ask() : read();
        enrolAndStart();
    }

    private String read() {
        if (tokenFile != null) {
            return TokenInput.fromFile(tokenFile);
        }
        return token == null || token.equals(STREAM)
                ? TokenInput.fromStream(weft().input())
                : TokenInput.in(token, "the argument");
    }

    private String ask() {
        String text = new HiddenInput(weft().input(), err(), ProcessRunner.local())
                .ask("Paste the invite token and press Enter (it is not shown): ", TokenInput::isWhole);
        String whole = TokenInput.in(text, "what was typed");
        err().println("Read a token of " + whole.length() + " characters.");
        return whole;
    }

    @Override
    Optional<Path> makeRoom(AgentPaths paths, Optional<Service> service) {
        if (!Setup.exists(paths.stateFolder())) {
            return Optional.empty();
        }
        staysMember = !newIdentity && FormerMembership.continuesWith(paths, found);
        return staysMember
                ? Optional.empty()
                : FormerMembership.putAsideToJoin(paths, service, found, newIdentity, this::config);
    }

    @Override
    FreeSettings.Choice avoid(OtherNetworks others) {
        return staysMember ? FreeSettings.Choice.NONE : super.avoid(others);
    }

    @Override
    Enrolled enrol(AgentPaths paths) {
        return staysMember ? Setup.learnContacts(paths, found) : Setup.join(paths, found);
    }

    @Override
    String headline(Enrolled enrolled) {
        return staysMember
                ? "This machine keeps its identity in network " + enrolled.networkId()
                        + ", and will look for the members at the token's addresses."
                : "Ready to join network " + enrolled.networkId() + ".";
    }

    @Override
    String meeting() {
        return Enrolment.read(found).ticket() == null
                ? ""
                : "This network uses the rendezvous: the agent also looks for members in BitTorrent's DHT.";
    }

    /** The token is a secret, and is not repeated. */
    @Override
    public Remedy again() {
        List<String> words = commandLine().getParent().getParseResult().originalArgs().stream()
                .filter(word -> !word.equals(token) || word.equals(STREAM))
                .toList();
        return Remedy.here("", "weft " + Remedy.quoted(words));
    }

    @Override
    Remedy ifUnanswered() {
        InviteToken invite = Enrolment.read(found);
        boolean isBehindNat = invite.ticket() == null
                && invite.contacts().stream()
                        .allMatch(contact -> contact.name() == null
                                && contact.url() == null
                                && contact.endpoints().stream().allMatch(Contact::isPrivate));
        return isBehindNat
                ? Remedy.on(
                                "an owner",
                                "If that machine is in another network, and no port can be forwarded to it",
                                "weft rendezvous on")
                        .and(Remedies.joinAgain(invite.invite().terms().predecessor()))
                : Remedy.PERSON;
    }

    @Override
    void arrived() {
        StatusJson.NodeJson node = ask(Api.status()).node();
        if (!isJson() && node.meshIp6() != null) {
            out().println("This machine is " + node.name() + ", at "
                    + Objects.requireNonNullElse(node.meshIp4(), node.meshIp6()) + ".");
        }
        DomainConsent consent = new DomainConsent(config().acceptDomains(), config().declineDomains());
        List<DomainName> open =
                Consent.offered(this).stream().filter(consent::isUndecided).toList();
        if (open.isEmpty()) {
            return;
        }
        String names = DomainConsent.describe(open);
        if (acceptsDns
                || (weft().isInteractive()
                        && !isJson()
                        && ConfirmationPrompt.answersYes(
                                weft().input(),
                                err(),
                                "The network answers for " + names
                                        + ". Use its answers here? Its owners could then redirect those names."))) {
            SettingsChange.Outcome outcome = Consent.record(this, open, true);
            if (!isJson()) {
                new SettingsChange(this).print(outcome, false);
            }
        } else {
            consentLeft =
                    Remedy.here("To use the network's answers for " + names, DomainConsent.command("accept", open));
        }
    }

    @Override
    Remedy afterwards() {
        return consentLeft;
    }
}

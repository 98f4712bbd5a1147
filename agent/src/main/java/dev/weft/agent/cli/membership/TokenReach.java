package dev.weft.agent.cli.membership;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.program.command.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where the machine that gets a token will look for the network. */
final class TokenReach {
    private TokenReach() {}

    /** Returns the token with a public endpoint for its first contact, which is the inviter. */
    static String through(String text, PublicEndpoint outside, int controlPort) {
        InviteToken token = parse(text);
        List<Contact> contacts = new ArrayList<>(token.contacts());
        Contact inviter = contacts.get(0);
        int port = outside.controlPort(controlPort);
        contacts.set(
                0,
                outside.address()
                        .map(address -> inviter.preferring(List.of(new Endpoint(address, port))))
                        .orElseGet(() -> inviter.named(new NamedEndpoint(outside.host(), port))));
        return new InviteToken(token.invite(), token.key(), contacts, token.coordinator(), token.ticket()).toText();
    }

    /** A warning if the token has nothing but private addresses. */
    static Optional<String> warning(String text, String command) {
        InviteToken token = parse(text);
        List<Endpoint> endpoints = token.contacts().stream()
                .flatMap(contact -> contact.endpoints().stream())
                .toList();
        if (token.coordinator() != null
                || token.ticket() != null
                || token.contacts().stream().anyMatch(contact -> contact.name() != null || contact.url() != null)
                || endpoints.isEmpty()
                || !endpoints.stream().allMatch(Contact::isPrivate)) {
            return Optional.empty();
        }
        return Optional.of("This token works only inside the local network: it holds only private addresses, such as "
                + endpoints.get(0).address().getHostAddress() + ".\nIf a NAT or a port forward leads here, name its"
                + " public address: " + command + " invite --endpoint HOST[:PORT], or publicEndpoint in the settings."
                + "\nIf the other machine can be reached, join all the same: it prints a command to run here."
                + "\nIf neither can, an owner can let machines find each other: " + command + " rendezvous on");
    }

    private static InviteToken parse(String text) {
        try {
            return InviteToken.parse(text, new BouncyCastleCrypto());
        } catch (MalformedException e) {
            throw new CliException("this command cannot read the agent's token: do both have the same version?", e);
        }
    }
}

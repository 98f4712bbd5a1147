package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.LookupJson;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Looks up and describes what has a name without being a member: a guest, or a host that an owner has named. */
final class NamedThing {
    private static final int NOT_FOUND = 404;

    private NamedThing() {}

    /**
     * @param member is given a member's id, also for an alias; or what was typed, if the name is unknown, so that the
     *     request about a member reports that
     */
    static void dispatch(WeftCommand command, String typed, Consumer<LookupJson> other, Consumer<String> member) {
        Optional<LookupJson> found = find(command, typed);
        found.filter(named -> !named.kind().equals(LookupJson.MEMBER))
                .ifPresentOrElse(
                        other, () -> member.accept(found.map(LookupJson::id).orElse(typed)));
    }

    /** Empty for an unknown name. */
    static Optional<LookupJson> find(WeftCommand command, String typed) {

        try {
            return Optional.of(command.ask(Api.lookup(command.named(typed, "member"))));
        } catch (RefusedException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    static void print(LookupJson found, FieldPrinter fields) {
        GuestJson guest = found.guest();
        String signer = Objects.requireNonNull(found.signedBy()).name();
        if (guest == null) {
            fields.print("host", Style.PLAIN, found.name() + ", a name that " + signer + " has given");
        } else {
            fields.print("guest", Style.PLAIN, found.name() + ", added or last changed by " + signer);
            fields.print("state", guest.state().equals("valid") ? Style.PLAIN : Style.RED, guest.state());
            fields.print(
                    "gateway",
                    Style.PLAIN,
                    guest.gateway().name()
                            + (guest.exitWithdrawn()
                                    ? ", whose exit is withdrawn"
                                    : guest.exit() ? ", which is its exit too" : ""));
            fields.print("tags", Style.PLAIN, found.tags().isEmpty() ? "none" : String.join(", ", found.tags()));
            guest.shares()
                    .forEach(share -> fields.print(
                            "share",
                            Style.PLAIN,
                            share.target()
                                    + (share.ended() ? ", ended " : ", until ")
                                    + TimeText.local(share.until())));
            fields.print("expires", Style.PLAIN, TimeText.local(Objects.requireNonNullElse(guest.expires(), "never")));
            fields.print(
                    "handshake",
                    Style.PLAIN,
                    TimeText.local(Objects.requireNonNullElse(guest.latestHandshake(), "its gateway has not said")));
        }
        // Addresses that are reached in the same way share their lines.
        found.paths().stream()
                .collect(Collectors.groupingBy(LookupJson.PathJson::text, LinkedHashMap::new, Collectors.toList()))
                .forEach((text, paths) -> {
                    fields.print(
                            "address",
                            paths.stream().map(LookupJson.PathJson::address).toArray(String[]::new));
                    boolean usable = paths.get(0).usable();
                    fields.print("path", usable ? Style.PLAIN : Style.RED, usable ? text : "none: " + text);
                });
    }
}

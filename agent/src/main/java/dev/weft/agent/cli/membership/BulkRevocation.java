package dev.weft.agent.cli.membership;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.ledger.inquiry.Difference.Kind;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Revokes several members and guests with one confirmation. Everything that they have signed so far counts. */
record BulkRevocation(DecidingCommand command, boolean json) {
    private static final String QUESTION = "Revoke these members, for good:";

    /** The output of {@code --json}. */
    record Outcome(@JsonUnwrapped RemovalJson removal, boolean signed) {}

    /** Removes members, guests and the holders of tags, and closes their invites. */
    void named(List<String> typed) {
        Map<String, NamedNodeJson> members = new LinkedHashMap<>();
        List<String> others = new ArrayList<>();
        for (String word : typed) {
            MemberJson member = RemovalPlan.isTag(word)
                    ? null
                    : command.ask(Api.device(command.named(word, "member"), false))
                            .member();
            if (member == null) {
                others.add(word);
            } else {
                members.put(member.id(), node(member));
            }
        }
        // By id, so that a name cannot pass to another machine while the question stands.
        List<String> names =
                Stream.concat(members.keySet().stream(), others.stream()).toList();
        List<NamedNodeJson> named = List.copyOf(members.values());

        String question =
                others.isEmpty() ? QUESTION + lines(named) : "Revoke " + String.join(", ", typed) + ", for good.";
        Proposal<RemovalJson> proposal =
                command.propose(question, Api.remove(new RemovalJson.Request(names, null, null)));
        sign(
                others.stream().anyMatch(RemovalPlan::isTag)
                        ? proposal.needingYes(any -> true, "a tag may stand for more than you expect")
                        : proposal.urgent(),
                named,
                null);
    }

    private RemovalJson foreseen(List<NamedNodeJson> named, PreviewJson preview) {
        List<String> ids = preview.removed(Kind.MEMBER);
        Stream<NamedNodeJson> selected = everybody().members().stream()
                .filter(member -> ids.contains(member.id()))
                .map(BulkRevocation::node);
        return new RemovalJson(
                Stream.concat(named.stream(), selected).distinct().toList(),
                preview.removed(Kind.GUEST),
                preview.removed(Kind.INVITE),
                preview.notes());
    }

    /** @param list how to name those that are revoked; null for all that the agent has removed */
    private void sign(Proposal<RemovalJson> proposal, List<NamedNodeJson> named, @Nullable String list) {
        proposal.asking()
                .foreseeing(preview -> new Outcome(foreseen(named, preview), false))
                .sign()
                .ifPresent(done -> {
                    proposal.confirmedAt(done.guests().isEmpty() ? Api.enforcement() : Api.enforcementOfAll());
                    if (json) {
                        proposal.printJson(new Outcome(done, true));
                        return;
                    }
                    command.out().println("Revoked:" + Objects.requireNonNullElse(list, lines(done.members())));
                    done.guests().forEach(guest -> command.out().println("  the guest " + guest));
                    done.invites().forEach(invite -> command.out().println("  the invite " + invite));
                    command.out().println(proposal.report().text());
                    proposal.undoing().forEach(command.out()::println);
                });
    }

    /** Revokes the members that were dead at this time, and still are. */
    void deadBefore(Instant latest) {
        List<MemberJson> members = everybody().members().stream()
                .filter(member -> member.has(MemberStatus.DEAD)
                        && Instant.parse(member.since()).isBefore(latest))
                .sorted(Comparator.comparing(MemberJson::name))
                .toList();
        if (members.isEmpty()) {
            command.out()
                    .println(
                            json
                                    ? Json.pretty(Json.object(new Outcome(
                                                    new RemovalJson(List.of(), List.of(), List.of(), List.of()), false))
                                            .put("changed", false))
                                    : "No member has been dead for that long.");
            return;
        } else if (command.isUnattended()) {
            // A machine that is cut off sees everybody as dead, so a script has to say that it means the selection.
            throw new CliException("without a terminal, --dead-for needs --yes; --dry-run shows whom it would revoke");
        }
        String list = members.stream()
                .map(member -> lines(List.of(node(member))) + ", dead since " + TimeText.local(member.since()))
                .collect(Collectors.joining());
        RemovalJson.Request request =
                new RemovalJson.Request(members.stream().map(MemberJson::id).toList(), null, null);
        sign(
                command.propose(QUESTION + list, Api.remove(request)),
                members.stream().map(BulkRevocation::node).toList(),
                list);
    }

    private MembersJson everybody() {
        return command.ask(Api.members());
    }

    private static NamedNodeJson node(MemberJson member) {
        return new NamedNodeJson(member.id(), member.name());
    }

    private static String lines(List<NamedNodeJson> members) {
        return members.stream()
                .map(member -> "\n  " + member.name() + " (" + member.id() + ")")
                .collect(Collectors.joining());
    }
}

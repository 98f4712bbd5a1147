package dev.weft.agent.decision;

import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RecoveryRequestJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.Times;
import dev.weft.agent.decision.json.WithdrawalJson;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.NamedCoordinator;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.ledger.inquiry.Succession;
import dev.weft.controlplane.ledger.plan.InvitePlan;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.rules.Tags;
import dev.weft.program.http.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Issues and withdraws invites. */
public record InviteDecisions(Signer agent) {
    public Decision issue(InviteRequestJson body) {
        View view = agent.view();
        InvitePlan plan =
                new InvitePlan(request(body, view), Boolean.TRUE.equals(body.owner()), body.replace() != null);
        if (plan.replaces()) {
            return replace(body, plan);
        } else if (body.cut() != null || body.since() != null || body.restore() != null) {
            throw Problem.ofField("replace", "cut, since and restore are for the member that is replaced");
        } else if (body.keepRole() != null || body.phrase() != null) {
            throw Problem.ofField("replace", "keepRole and phrase are for a replacement");
        }
        return new Decision(List.of(new TrustChange.Issue(plan.request(), plan.owner(), null)), answer(body, plan))
                .noting(preview -> notes(plan.request()));
    }

    private Decision replace(InviteRequestJson body, InvitePlan plan) {
        String node = RequestException.required("replace", body.replace());
        List<TrustChange> vacating = new ArrayList<>();
        Revoking old;
        if (body.phrase() == null) {
            old = new Removals(agent)
                    .revoking(new RevocationRequestJson(node, body.cut(), body.since(), body.restore()));
        } else if (body.restore() != null) {
            throw Problem.ofField(
                    "restore", "a recovery restores all that was removed after the cutoff: leave restore out");
        } else {
            vacating.add(new OwnerDecisions(agent)
                    .change(new RecoveryRequestJson(
                            body.phrase(), List.of(node), body.cut(), body.since(), null, null)));
            // The recovery has made the cut.
            old = Revoking.of(agent.member(node), OptionalLong.empty(), Readmissions.NONE, List.of());
        }
        vacating.add(new TrustChange.Replace(old.change()));
        TakeBack back = new Removals(agent).after(vacating, body.since());
        return new Decision(
                        Stream.concat(
                                        Removals.withInvites(back == null ? vacating : back.changes(), old).stream(),
                                        Stream.of(successorOf(old.target().id(), body, plan)))
                                .toList(),
                        answer(body, plan))
                .revoking(List.of(back == null ? old : back.asPart(old)))
                .takingBack(back)
                .noting(preview -> notes(plan.request()));
    }

    /** The terms that the difference does not show, unless they are the usual ones. */
    private static List<String> notes(InviteRequest request) {
        List<String> terms = new ArrayList<>();
        if (request.validity().toSeconds() != InviteRequestJson.DEFAULT_VALIDITY_SECONDS) {
            terms.add("is valid for " + Phrases.duration(request.validity()));
        }
        if (request.uses() > 1) {
            terms.add("admits " + request.uses() + " machines");
        }
        if (request.terms().isEphemeral()) {
            terms.add("has them removed after "
                    + Phrases.duration(Duration.ofSeconds(request.terms().ephemeralSeconds())) + " offline");
        }
        return terms.isEmpty() ? List.of() : List.of("the invite " + Phrases.list(terms));
    }

    private TrustChange successorOf(NodeId old, InviteRequestJson body, InvitePlan plan) {
        if (!Boolean.TRUE.equals(body.keepRole())) {
            return new TrustChange.Issue(plan.request(), plan.owner(), old);
        } else if (plan.owner() || plan.request().admin()) {
            throw Problem.ofField("keepRole", "keepRole excludes admin and owner");
        }
        Role role = Succession.lastRole(
                agent.ledger(), old, body.since() == null ? Instant.MAX : Times.parse("since", body.since()));
        return new TrustChange.Issue(
                new InviteRequest(plan.request().validity(), 1, role != Role.MEMBER), role == Role.OWNER, old);
    }

    private Function<Decision.Signed, Object> answer(InviteRequestJson body, InvitePlan plan) {
        return signed -> json(withTicket(read(signed.token())), plan.request(), body);
    }

    private InviteJson json(InviteToken token, InviteRequest request, InviteRequestJson body) {
        NamedCoordinator coordinator = agent.planes()
                .coordinator()
                // A loopback address is useless to other machines.
                .filter(address -> Objects.requireNonNullElse(body.coordinator(), true) && !address.isLoopback())
                .map(address -> new NamedCoordinator(address.place(), address.key()))
                .orElse(null);
        return new InviteJson(
                token.with(coordinator).toText(),
                token.invite().name(),
                request.validity().toSeconds(),
                request.uses(),
                token.invite().admin());
    }

    private InviteToken withTicket(InviteToken token) {
        return Rendezvous.in(agent.view())
                .flatMap(stated -> agent.rendezvous().map(control -> control.ticket(token.invite(), stated)))
                .map(token::withTicket)
                .orElse(token);
    }

    private static InviteToken read(String token) {
        try {
            return InviteToken.parse(token, new BouncyCastleCrypto());
        } catch (MalformedException e) {
            throw new IllegalStateException("the control plane issued an invalid token", e);
        }
    }

    private static InviteRequest request(InviteRequestJson body, View view) {
        Duration validity = Duration.ofSeconds(
                Objects.requireNonNullElse(body.validitySeconds(), InviteRequestJson.DEFAULT_VALIDITY_SECONDS));
        int uses = Objects.requireNonNullElse(body.uses(), 1);
        boolean admin = Boolean.TRUE.equals(body.admin());
        // Validate the fields one at a time, so that the error names the invalid one.
        RequestException.checked("validitySeconds", () -> new InviteRequest(validity, 1, admin));
        RequestException.checked("uses", () -> new InviteRequest(validity, uses, admin));
        List<String> typed = Objects.requireNonNullElse(body.tags(), List.of());
        if (typed.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("tags", "a tag cannot be null");
        }
        JoinTerms tagged = RequestException.checked("tags", () -> new JoinTerms(Tags.parse(typed, view), 0));
        Long seconds = body.ephemeralSeconds();
        // In the terms, 0 means permanent, which no caller who sets this field intends.
        return RequestException.checked(
                "ephemeralSeconds",
                () -> new InviteRequest(
                        validity,
                        uses,
                        admin,
                        seconds == null ? tagged : new JoinTerms(tagged.tags(), Math.max(1, seconds))));
    }

    /** The full name of the one invite whose name begins so. */
    private String find(String typed, LedgerCopy ledger) {
        String wanted = typed.toLowerCase(Locale.ROOT);
        List<String> names = invites(ledger).stream()
                .map(item -> item.invite().name())
                .filter(name -> name.startsWith(wanted))
                .distinct()
                .toList();
        if (names.isEmpty()) {
            throw new Problem(404, "no invite is called '" + wanted + "'; 'weft invite list' shows them");
        }
        if (names.size() > 1) {
            throw new Problem(409, "several invites begin with '" + wanted + "': " + String.join(", ", names));
        }
        return names.get(0);
    }

    public Decision withdraw(String typed) {
        String name = find(typed, agent.ledger());
        return Decision.of(
                        new TrustChange.Withdraw(name), view -> new WithdrawalJson(name, joined(name, agent.ledger())))
                .despiteExpectations();
    }

    private List<NamedNodeJson> joined(String name, LedgerCopy ledger) {
        return invites(ledger).stream()
                .filter(item -> item.invite().name().equals(name))
                .flatMap(item -> item.joined().stream())
                .map(node -> NamedNodeJson.of(node, ledger))
                .toList();
    }

    private List<Invites.Item> invites(LedgerCopy ledger) {
        return Invites.of(ledger, agent.now());
    }
}

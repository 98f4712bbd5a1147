package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.rules.RulesInput;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.routing.Offer;
import dev.weft.program.command.CliException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.Command;

/** Does what an owner decides for all, and compares the outcome with the inventory. */
@Command(
        name = "network",
        description = "Match the members, roles, approvals, names and rules, and wait for the hosts to confirm.",
        footer = {"", "Example:", "  weft inventory network --wait 1m < network.json"})
final class NetworkCommand extends MatchCommand<Network> {
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;

    /** Whether this is a dry run, and a host has yet to join. */
    private boolean awaitsHost;

    NetworkCommand() {
        super(Network.class);
    }

    @Override
    void requireValid(Network wanted) {
        wanted.hosts().stream().filter(host -> !host.absent()).forEach(Host::requireValidRoutes);
        String rules = wanted.rules();
        if (rules != null && rules.getBytes(StandardCharsets.UTF_8).length > RulesInput.MAX_BYTES) {
            throw new CliException(
                    "the rules have more than " + RulesInput.MAX_BYTES + " bytes; use tags to shorten them");
        } else if (rules != null && rules.isBlank()) {
            throw new CliException(
                    "the rules are empty, which would remove all rules. If you mean that, write: default allow");
        } else if (wanted.prune()) {
            new NetworkMembers(this, wanted, new Members(ask(Api.members()))).requireAnyListed();
        }
    }

    @Override
    void match(Network wanted) {
        Members members = new Members(ask(Api.members()));
        List<Host> present = wanted.hosts().stream()
                .filter(host -> !host.absent() && !host.unasked())
                .toList();
        awaitsHost = dryRun
                && present.stream().anyMatch(host -> members.withId(host.id()).isEmpty());
        new NetworkMembers(this, wanted, members).match();
        for (Host host : present) {
            members.withId(host.id())
                    .ifPresent(member -> report.attempt(member.name(), () -> approve(host, member, members)));
        }
        for (Host host : present) {
            report.attempt(host.name(), () -> requireExit(host, wanted));
        }
        report.attempt("the names", () -> new NetworkNames(this, wanted).match());
        report.attempt("the rules", () -> matchRules(wanted, members));
        if (!dryRun) {
            ask(Api.enforcementOfAll()).waiting().stream()
                    .filter(member -> !member.reason().equals(EnforcementJson.UNREPORTED))
                    .filter(member ->
                            present.stream().anyMatch(host -> member.id().equals(host.id())))
                    .forEach(member -> report.pending.add("the decisions are not in force on " + member.text()));
        }
    }

    /** Only what the inventory names, since the host itself could offer anything. */
    private void approve(Host host, MemberJson member, Members members) {
        List<RoutesJson.RouteJson> offered = ask(Api.routes()).routes().stream()
                .filter(route -> route.router().id().equals(member.id()))
                .toList();
        for (Host.Route route : host.offers()) {
            String text = Host.Route.text(route.key()) + " through " + member.name();
            RoutesJson.RouteJson offer =
                    offered.stream().filter(route::is).findFirst().orElse(null);
            if (offer != null && offer.approvedBy() == null) {
                decide(
                        "approve " + text,
                        Api.approveRoute(new RoutesJson.Request(route.key(), member.id(), null, null)));
            } else if (offer == null && !dryRun) {
                report.pending.add("no offer of " + text + " has arrived");
            } else if (offer == null && !member.isOwner()) {
                report.changes.add("approve " + text);
            }
        }
        // An approval outlasts the offer, and would cover it again. An owner withdraws both at once.
        if (members.isSelfOwner() && !(dryRun && member.isOwner())) {
            host.withdrawn().forEach(key -> withdrawApproval(member, key));
            if (Boolean.FALSE.equals(host.offersExit())) {
                withdrawApproval(member, Offer.EXIT_KEY);
            }
        }
    }

    private void withdrawApproval(MemberJson member, String key) {
        RoutesJson.Request request = new RoutesJson.Request(key, member.id(), null, null);
        try {
            ask(Api.removeRoute(request).preview());
        } catch (RefusedException nothingToWithdraw) {
            return;
        }
        decide(
                "withdraw the approval of " + Host.Route.text(key) + " through " + member.name(),
                Api.removeRoute(request));
    }

    private void requireExit(Host host, Network wanted) {
        String exit = host.exit();
        if (exit == null || exit.equals(Host.NONE)) {
            return;
        }
        Host listed = wanted.hosts().stream()
                .filter(other -> other.name().equalsIgnoreCase(exit) && !other.unasked())
                .findFirst()
                .orElse(null);
        if (listed != null && !listed.absent() && Boolean.TRUE.equals(listed.offersExit())) {
            return;
        }
        boolean ends = listed != null && (listed.absent() || listed.offersExit() != null || listed.prune());
        String id = ends ? "" : ask(Api.member(exit)).id();
        if (ask(Api.routes()).routes().stream()
                .noneMatch(route ->
                        Host.Route.EXIT.is(route) && route.router().id().equals(id) && route.approvedBy() != null)) {
            throw new CliException("it is to use " + exit + ", which is no approved exit. Give that host"
                    + " weft_offers_exit: true, or this one weft_exit: none");
        }
    }

    /** Without rules all is open, so those that the inventory does not mention are never pruned. */
    private void matchRules(Network wanted, Members members) {
        String text = wanted.rules();
        if (text == null) {
            if (ask(Api.rules()).rules().stream()
                    .anyMatch(signed -> signed.network() && !signed.text().isBlank())) {
                report.unlisted.add("the network's rules");
            }
        } else if (!members.isSelfOwner()) {
            // An admin would sign them too, as rules that bind only the hosts which it has invited.
            throw new CliException("only an owner can sign the network's rules. Name one as weft_founder");
        } else {
            RulesRequestJson request = new RulesRequestJson(text, "weft_rules_file", null)
                    .onlyIf(wanted.rulesIfVersion(), wanted.rulesIfNobodyGains());
            foresee("apply the rules", () -> decide("apply the rules", Api.applyRules(request)));
        }
    }

    /** In a dry run, a decision may name a member, a route or an alias that the same rollout would first make. */
    void foresee(String text, Runnable decision) {
        try {
            decision.run();
        } catch (RefusedException e) {
            boolean isEarly = dryRun && (awaitsHost || !report.changes.isEmpty());
            if (!isEarly || (e.status() != BAD_REQUEST && e.status() != NOT_FOUND)) {
                throw e;
            }
            report.changes.add(text);
            report.warnings.add("Unless the other changes mend it, this will fail: " + e.getMessage());
        }
    }
}

package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.cli.membership.WhoamiCommand;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.instance.Service;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.routing.Offer;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Does what a machine decides for itself. */
@Command(
        name = "host",
        description = "Match this machine's settings, service, offers and exit, or leave the network.",
        footer = {
            "",
            "Example:",
            "  echo '{\"settings\": {\"mtu\": 1300}, \"offersExit\": false}' | weft inventory host",
        })
final class HostCommand extends MatchCommand<Host> {
    private static final String MEMBER = "member";
    private static final String REVOKED = "revoked";

    HostCommand() {
        super(Host.class);
    }

    private WhoamiCommand.Page me() {
        return WhoamiCommand.read(paths());
    }

    @Override
    void requireValid(Host wanted) {
        if (!wanted.absent()) {
            wanted.requireValidRoutes();
        }
    }

    @Override
    void match(Host wanted) {
        if (wanted.absent()) {
            report.attempt("leaving", this::leave);
            return;
        }
        // Only an agent that runs can take a setting back. But the settings may be what keeps it from starting.
        report.attempt("the agent", this::start);
        report.differences.clear();
        Map<String, @Nullable Object> settings = wanted.settings();
        if (settings != null) {
            report.attempt(
                    "the settings",
                    () -> report.facts.putPOJO(
                            "name",
                            new HostSettings(this, settings, wanted.prune())
                                    .match()
                                    .get(ConfigKey.NAME.key())));
        }
        if (!report.differences.isEmpty()) {
            return;
        }
        report.attempt("the agent", this::start);
        WhoamiCommand.Page me = me();
        if (me.nodeName() != null && !wanted.statesName()) {
            report.facts.put("name", me.nodeName());
        }
        if (MEMBER.equals(me.standing())) {
            String problem = ask(Api.status()).interfaceProblem();
            if (!problem.isEmpty()) {
                report.pending.add("its interface is not up: " + problem);
            }
            matchRouting(wanted, Objects.requireNonNull(me.nodeId()));
        }
    }

    @Override
    void conclude() {
        WhoamiCommand.Page me = me();
        report.facts.setAll(Json.object(me));
        if (!report.facts.has("name") && report.differences.isEmpty()) {
            report.facts.put("name", me.nodeName() == null ? config().name() : me.nodeName());
        }
    }

    /** Whether a machine that was revoked, or is still joining, gets another invite is for the caller to decide. */
    private void start() {
        WhoamiCommand.Page me = me();
        if (!me.inNetwork()) {
            return;
        }
        Optional<Service> service = NextStep.service(paths());
        if (service.isEmpty()) {
            ask(Api.status());
        } else if (!me.agentRunning() || !service.get().isEnabled()) {
            change("run the agent, now and at every boot", () -> {
                try {
                    start(service.get(), line -> {});
                } catch (CliException e) {
                    if (!me().agentRunning() || MEMBER.equals(me().standing())) {
                        throw e;
                    }
                }
            });
        }
    }

    /** A machine cannot offer an exit and use one, so what ends comes first. */
    private void matchRouting(Host wanted, String self) {
        RoutesJson now = ask(Api.routes());
        NamedNodeJson used = now.exit();
        String exit = wanted.exit();
        boolean givesUpExit = used != null && (exit == null ? wanted.prune() : exit.equals(Host.NONE));
        if (givesUpExit) {
            change("use no exit", () -> ask(Api.useExit(new RoutesJson.Request(Offer.EXIT_KEY, null, null, null))));
        } else if (used != null && exit == null) {
            report.unlisted.add("its use of the exit " + used.name());
        }
        List<RoutesJson.RouteJson> offered = now.routes().stream()
                .filter(route -> route.router().id().equals(self))
                .toList();
        List<String> keys = wanted.offers().stream().map(Host.Route::key).toList();
        for (RoutesJson.RouteJson route : offered) {
            String text = Host.Route.text(route.range());
            if (keys.contains(route.range())) {
                continue;
            }
            if (wanted.prune() || (Host.Route.EXIT.is(route) && wanted.offersExit() != null)) {
                RoutesJson.Request request = new RoutesJson.Request(route.range(), null, null, null);
                report.attempt(text, () -> decide("withdraw " + text, Api.removeRoute(request)));
                report.facts.withArrayProperty("withdrawn").add(route.range());
            } else {
                report.unlisted.add("its offer of " + text);
            }
        }
        for (Host.Route route : wanted.offers()) {
            String text = Host.Route.text(route.key());
            if (dryRun && givesUpExit && route.equals(Host.Route.EXIT)) {
                report.changes.add("offer " + text);
            } else if (offered.stream().noneMatch(route::is)) {
                RoutesJson.Request request =
                        new RoutesJson.Request(route.range(), null, route.as(), !route.siteToSite());
                report.attempt(text, () -> decide("offer " + text, Api.offerRoute(request)));
            }
        }
        if (exit != null && !exit.equals(Host.NONE)) {
            useExit(exit, now, wanted.prune());
        }
    }

    /** The exit may be joining, or be approved, later in the same rollout. */
    private void useExit(String exit, RoutesJson now, boolean prunes) {
        NamedNodeJson used = now.exit();
        try {
            if (used != null
                    && ask(Api.member(exit)).id().equals(used.id())
                    && (!prunes || now.fallbacks().isEmpty())) {
                now.fallbacks().forEach(other -> report.unlisted.add("its fallback to the exit " + other.name()));
                return;
            }
            change(
                    "use the exit " + exit,
                    () -> ask(Api.useExit(new RoutesJson.Request(Offer.EXIT_KEY, exit, null, null))));
        } catch (RefusedException e) {
            report.pending.add("it cannot use the exit " + exit + ": " + e.getMessage());
        }
    }

    private void leave() {
        WhoamiCommand.Page me = me();
        String standing = me.inNetwork() && !me.agentRunning()
                ? Setup.lastKnown(paths(), config()).standing().word()
                : me.standing();
        if (me.inNetwork() && !REVOKED.equals(standing)) {
            start();
            if (me().agentRunning()) {
                requireAnotherOwner(new Members(ask(Api.members())));
                decide("leave the network", Api.leave());
            }
        }
        NextStep.service(paths())
                .filter(service -> service.isEnabled() || service.state().isReady())
                .ifPresent(service -> change("switch the agent off", () -> {
                    service.disable();
                    service.stop();
                }));
    }

    private static void requireAnotherOwner(Members members) {
        if (members.isSelfOwner()
                && members.others().findAny().isPresent()
                && members.others().noneMatch(member -> member.isOwner() && member.has(MemberStatus.ALIVE))) {
            throw new CliException("this machine is the only living owner, and the members that stay would have none."
                    + " First give another host weft_owner: true, and then name that one as weft_founder");
        }
    }
}

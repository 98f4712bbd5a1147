package dev.weft.agent.http;

import dev.weft.agent.decision.Origins;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.Times;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.ActivityJson;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.account.JournalPage;
import dev.weft.controlplane.account.JournalView;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.inquiry.Explanation;
import dev.weft.controlplane.ledger.inquiry.LedgerPage;
import dev.weft.controlplane.ledger.inquiry.PastView;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.rules.NameException;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the ledger's entries, the state derived from them, and the journal. All work is done on a copy, off the
 * control plane's thread.
 */
record LedgerRoutes(AgentNode agent) {
    private static final Set<String> PARAMETERS = Set.of(
            "author", "kind", "at", "after", "newest", "limit", "about", "topic", "since", "until", "before", "routine",
            "cutOff");

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/ledger", this::ledger);
        Answers.readJson(routes, "/v1/activity", this::activity);
        Answers.readJson(routes, "/v1/members/{idOrName}/explain", this::explain);
    }

    private ExplanationJson explain(Context context) {
        LedgerCopy ledger = agent.ledger();
        Member member = member(context.pathParam("idOrName"), ledger);
        Explanation explanation = Explanation.of(ledger, member.id())
                .orElseThrow(() -> new Problem(404, "the ledger holds nothing of " + member.name()));
        // Use the current status, which may have changed while the ledger was copied.
        Snapshot snapshot = agent.snapshot();
        Member shown = snapshot.view().member(member.id()).orElse(member);
        LedgerPage.Filter about = new LedgerPage.Filter(
                null, null, shown.id().toString(), Set.of(EntryTopic.AVAILABILITY), null, null, true, true);
        // What it has reported of others says nothing about itself.
        List<JournalLine> journal = agent.planes().journal().stream()
                .filter(line -> line.about().isEmpty() || !line.subject().equals(shown.id()))
                .toList();
        List<JournalLine> seen = JournalPage.of(
                        journal, snapshot.view(), about, Long.MAX_VALUE, LedgerPage.DEFAULT_LIMIT)
                .lines();
        TunnelJson tunnel = shown.id().equals(snapshot.self())
                ? null
                : TunnelJson.of(agent.links(snapshot).to(shown));
        return ExplanationJson.of(
                explanation, seen, shown, snapshot, agent.planes().state(), agent.peerChanges(shown.id()), tunnel);
    }

    /** A node that is no longer in the view can be looked up by id; the 404 response then gives the reason. */
    private Member member(String idOrName, LedgerCopy ledger) {
        try {
            return agent.member(idOrName);
        } catch (NameException e) {
            throw new Problem(404, Explanation.ofOutcast(ledger, idOrName).orElseThrow(() -> e));
        }
    }

    private ActivityJson activity(Context context) {
        Answers.requireKnown(context, Set.of("about", "topic", "since", "until", "routine", "before", "limit"));
        String before = context.queryParam("before");
        if (before != null && !before.matches("[0-9]{1,18}")) {
            throw Problem.ofField("before", "before is the number of a line, not '" + before + "'");
        }
        int limit = limit(context.queryParam("limit"));
        if (limit < 1 || limit > LedgerPage.MAX_LIMIT) {
            throw Problem.ofField("limit", "a page has 1 to " + LedgerPage.MAX_LIMIT + " lines, not " + limit);
        }
        Snapshot snapshot = agent.snapshot();
        JournalPage page = JournalPage.of(
                agent.planes().journal(),
                snapshot.view(),
                filter(context, null),
                before == null ? Long.MAX_VALUE : Long.parseLong(before),
                limit);
        List<ActivityJson.LineJson> lines =
                page.lines().stream().map(ActivityJson.LineJson::of).toList();
        return new ActivityJson(lines, page.hasEarlier() ? lines.get(0).number() : null);
    }

    private LedgerJson ledger(Context context) {
        Answers.requireKnown(context, PARAMETERS);
        Instant at = time(context, "at");
        LedgerPage.Filter filter = filter(context, at);
        EntryRef after = entry(context, "after");
        EntryRef before = entry(context, "before");
        boolean newest = Routes.flag(context, "newest");
        int limit = limit(context.queryParam("limit"));
        LedgerPage.Query query =
                RequestException.checked("limit", () -> new LedgerPage.Query(filter, after, before, newest, limit));
        LedgerCopy copy = agent.ledger();
        try {
            return page(copy, LedgerPage.of(copy, query, agent.snapshot().accounts()), at);
        } catch (LedgerPage.NotHeldException e) {
            throw Problem.ofField(e.part(), String.valueOf(e.getMessage()));
        }
    }

    private LedgerPage.Filter filter(Context context, @Nullable Instant at) {
        String author = context.queryParam("author");
        Instant until = time(context, "until");
        if (at != null && until != null) {
            throw Problem.ofField("until", "at already ends the entries; give either at or until");
        }
        Set<EntryTopic> topics = RequestException.checked(
                "topic",
                () -> context.queryParams("topic").stream()
                        .flatMap(words -> Stream.of(words.split(",", -1)))
                        .map(EntryTopic::parse)
                        .collect(Collectors.toSet()));
        return new LedgerPage.Filter(
                author == null ? null : agent.member(author).id(),
                kind(context.queryParam("kind")),
                context.queryParam("about"),
                topics,
                time(context, "since"),
                at == null ? until : at,
                context.queryParam("routine") == null || Routes.flag(context, "routine"),
                Routes.flag(context, "cutOff"));
    }

    private static @Nullable Instant time(Context context, String name) {
        String text = context.queryParam(name);
        return text == null ? null : Times.parse(name, text);
    }

    private LedgerJson page(LedgerCopy copy, LedgerPage page, @Nullable Instant at) {
        EntryRef last = page.next();
        String next = last == null ? null : last.toString();
        EntryRef first = page.earlier();
        String earlier = first == null ? null : first.toString();
        Origins origins = new Origins(copy);
        List<LedgerJson.EntryJson> entries = page.items().stream()
                .map(item -> LedgerJson.EntryJson.of(item, origins.deviceOf(item.entry())))
                .toList();
        List<LedgerJson.ReportJson> reports = page.reports().stream()
                .map(report -> LedgerJson.ReportJson.of(report, copy))
                .toList();
        if (at == null) {
            return new LedgerJson(page.total(), entries, reports, next, earlier, null, null, null, null, null, null);
        }
        PastView past = PastView.at(copy, at);
        JournalView own = JournalView.of(agent.planes().journal(), copy.self(), past, at);
        Instant wholeSince = past.wholeSince();
        return new LedgerJson(
                page.total(),
                entries,
                reports,
                next,
                earlier,
                at.toString(),
                // The state of today's tunnels says nothing about the past.
                Views.members(own.snapshot()).members(),
                named(past.unknown(), copy),
                named(own.unseen(), copy),
                wholeSince == null ? null : wholeSince.toString(),
                own.disputes().stream()
                        .map(dispute -> LedgerJson.DisputeJson.of(dispute, copy))
                        .toList());
    }

    private static List<NamedNodeJson> named(List<NodeId> nodes, LedgerCopy copy) {
        return nodes.stream().map(node -> NamedNodeJson.of(node, copy)).toList();
    }

    private static @Nullable Integer kind(@Nullable String text) {
        if (text == null) {
            return null;
        }
        return EntryKinds.parse(text)
                .orElseThrow(() -> Problem.ofField(
                        "kind",
                        "'" + text + "' is not a kind of entry; known are " + String.join(", ", EntryKinds.words())
                                + ", and kind-N for others"));
    }

    private static @Nullable EntryRef entry(Context context, String name) {
        String text = context.queryParam(name);
        if (text == null) {
            return null;
        }
        try {
            int slash = text.indexOf('/');
            return new EntryRef(NodeId.parse(text.substring(0, slash)), Long.parseLong(text.substring(slash + 1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw Problem.ofField(
                    name, "'" + text + "' is not an entry; the form is AUTHOR/SEQUENCE with the author's full id");
        }
    }

    private static int limit(@Nullable String text) {
        try {
            return text == null ? LedgerPage.DEFAULT_LIMIT : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw Problem.ofField(
                    "limit", "limit is a number from 1 to " + LedgerPage.MAX_LIMIT + ", not '" + text + "'");
        }
    }
}

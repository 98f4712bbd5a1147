package dev.weft.agent.testing;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesControl;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access rules that return canned responses to any input, except that malformed text is rejected. */
public final class FakeRules implements RulesControl {
    private static final String ENTRY = Samples.node(1) + "/12";
    private static final String SINCE = "2026-01-02T03:04:05Z";

    public volatile int trialSecondsLeft = 299;

    @Override
    public Rulebook rulebook(Snapshot snapshot) {
        return RulesInForce.lasting(snapshot.view());
    }

    @Override
    public RulesJson state() {
        return new RulesJson(
                List.of(new RulesJson.SignedJson(
                        Samples.node(1).toString(),
                        "node1",
                        ENTRY,
                        SINCE,
                        trialSecondsLeft,
                        List.of("node2"),
                        "allow node1 to node2 port 22\n",
                        true,
                        false,
                        List.of("these rules do not bind node3"))),
                "nft is not installed",
                List.of("node2"),
                List.of(),
                "3fa2b1c0-trial");
    }

    @Override
    public RulesCheckJson check(RulesRequestJson request) {
        if (!String.valueOf(request.text()).startsWith("allow")) {
            RuleException invalid = catchThrowableOfType(RuleException.class, () -> RuleFile.parseSigned("no"));
            throw new IllegalArgumentException(invalid.in(String.valueOf(request.file())), invalid);
        }
        return new RulesCheckJson(
                List.of(
                        new RulesCheckJson.RowJson(List.of("node2"), List.of("node1"), false, "22", "all"),
                        new RulesCheckJson.RowJson(List.of("node2"), List.of(), true, "none", "all")),
                0,
                List.of("node2"),
                List.of("node3 to node1 port 80"),
                List.of("these rules do not bind node3"),
                List.of(new RulesCheckJson.ChangeJson("loses", "Everybody but node1 loses all access to node2.")),
                List.of(),
                "3fa2b1c0-trial",
                true,
                false,
                List.of(),
                List.of(),
                "");
    }

    @Override
    public AccessJson explain(String from, String to, int port, @Nullable Protocol protocol) {
        return new AccessJson(
                from,
                to,
                port,
                protocol == null ? "" : protocol.keyword(),
                false,
                "22",
                List.of(new AccessJson.ReasonJson("node1", ENTRY, SINCE, false, 0, "no line allows it")),
                "add to the rules of node1: allow " + from + " to " + to + " port " + port,
                List.of(),
                List.of("Path: through node2."),
                "");
    }
}

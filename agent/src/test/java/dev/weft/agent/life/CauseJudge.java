package dev.weft.agent.life;

import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.truth.Chronicle;
import dev.weft.agent.truth.Condition;
import dev.weft.agent.truth.Judge;
import dev.weft.agent.truth.Story;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Holds the causes that the findings name against those that the walk has made. */
final class CauseJudge implements Judge {
    /** They speak of the owners' decisions or of the past, which other judges know. */
    private static final Set<String> NOT_OF_FAULTS =
            Set.of("decisions-conflict", "rules-ineffective", "expectation-broken", "name-shared", "member-restarting");

    private static final Set<String> OF_ISOLATION = Set.of("machine-offline", "members-unreachable");

    /** An entry from a clock that was four minutes ahead is not corrected, and lies in the future for that long. */
    private static final Duration CLEARED_WITHIN = Duration.ofMinutes(4);

    private final Story story;

    CauseJudge(Story story) {
        this.story = story;
    }

    /** With one fault under way, some machine names it, and none names another. */
    void namesOnly(int culprit, boolean isOfMachine) {
        String code = isOfMachine ? "member-needed" : "agent-down";
        boolean isNamed = false;
        for (int node : story.acting()) {
            isNamed |= findings(node).stream()
                    .anyMatch(finding -> finding.follows() == null
                            && (node == culprit
                                    ? finding.has(Code.MACHINE_OFFLINE)
                                    : (finding.code().equals(code) || finding.has(Code.MEMBERS_DEAD))
                                            && mentions(finding, culprit)));
            for (FindingJson cause : causes(node)) {
                boolean isTrue = node == culprit
                        ? OF_ISOLATION.contains(cause.code())
                        : (cause.code().equals(code) || isAliveInItsLan(cause, culprit))
                                && story.site.id(culprit).equals(cause.id());
                require(isTrue || hasSecondCause(node, cause, culprit), "no machine names another cause", node, cause);
            }
        }
        require(isNamed, "some machine names the cause", culprit, story.now());
    }

    /** Its neighbours vouch for it, so those outside see only that its tunnel fails. */
    private boolean isAliveInItsLan(FindingJson cause, int culprit) {
        return cause.has(Code.TUNNEL_UNANSWERED)
                && story.now().has(culprit, Condition.ROUTELESS)
                && story.now().has(culprit, Condition.HIDDEN, Condition.IN_LAN);
    }

    /** A network without UDP or IPv4 is a cause too, once the one relay for it fails. */
    private boolean hasSecondCause(int node, FindingJson cause, int culprit) {
        return story.members().stream()
                .filter(end -> end == node || mentions(cause, end))
                .anyMatch(end ->
                        story.now().has(end, Condition.REMOTE) && story.now().has(culprit, Condition.RELAY));
    }

    /** With any faults under way. */
    @Override
    public void look(int node) {
        long now = story.site.stage.millis();
        List<FindingJson> findings = findings(node);
        for (int other : story.members()) {
            if (other != node
                    && story.truth.always(
                            Chronicle.MENDING_MILLIS,
                            now,
                            story.truth.misses(node, other).and(then -> !then.isOnline(other)))) {
                require(
                        findings.stream()
                                .anyMatch(finding -> mentions(finding, other)
                                        || finding.evidence().contains(" more")),
                        "a machine that stays offline is named",
                        node,
                        findings);
            }
        }
        if (findings.stream().anyMatch(finding -> finding.has(Code.MACHINE_OFFLINE))) {
            require(!story.now().isOnline(node), "only a machine without a connection blames its own", node, findings);
        } else {
            require(
                    story.truth.ever(
                            Chronicle.MENDING_MILLIS,
                            now,
                            then -> !then.has(node, Condition.UNPLUGGED) || !then.acts(node)),
                    "an unplugged machine says so",
                    node,
                    findings);
        }
    }

    @Override
    public void atRest() {
        story.site.stage.within(
                CLEARED_WITHIN,
                () -> story.acting().stream().allMatch(node -> causes(node).isEmpty()));
        for (int node : story.acting()) {
            List<FindingJson> left = causes(node);
            require(left.isEmpty(), "a healthy network has no finding", node, left);
        }
    }

    private boolean mentions(FindingJson finding, int member) {
        return finding.evidence().matches("(.* )?" + story.site.name(member) + "[ ,:].*");
    }

    private List<FindingJson> findings(int node) {
        return story.site
                .machine(node)
                .ask(agent -> agent.get("/v1/status", StatusJson.class))
                .findings();
    }

    /** Without those about a member that an episode has left switched off. */
    private List<FindingJson> causes(int node) {
        return findings(node).stream()
                .filter(finding ->
                        finding.needsAction() && finding.follows() == null && !NOT_OF_FAULTS.contains(finding.code()))
                .filter(finding -> !finding.evidence().contains("on hold until an owner decides"))
                .filter(finding -> !story.truth.isOfRemovedServer(finding.evidence()))
                .filter(finding -> finding.id() == null
                        || story.members().stream().map(story.site::id).anyMatch(finding.id()::equals))
                .toList();
    }

    private void require(boolean holds, String rule, int node, Object said) {
        story.falsehoods.about(node, story.site.stage.millis()).require(holds, rule, said);
    }
}

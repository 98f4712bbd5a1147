package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How a person would write members in a rule: by name, or by id where the name could mean something else. */
public final class MemberNames {
    private static final int MAX_LISTED = 10;

    private final Map<NodeId, String> names = new HashMap<>(Map.of(Visitors.ID, Visitors.WORD));
    private final Map<NodeId, Member> members = new HashMap<>();
    private final View view;

    public MemberNames(View view) {
        this.view = view;
        List<Member> all = Guest.withMembers(view);
        Map<String, Integer> uses = new HashMap<>(Map.of(Party.Everybody.WORD, 1));
        ReservedNames reserved = ReservedNames.in(view);
        reserved.hosts().forEach(host -> uses.merge(host, 1, Integer::sum));
        List<Member> claimants = reserved.claimants(view);
        for (Member member : all) {
            members.put(member.id(), member);
            uses.merge(member.id().toString(), 1, Integer::sum);
            if (isCurrent(member) && !claimants.contains(member)) {
                uses.merge(member.name(), 1, Integer::sum);
            }
        }
        for (Member member : all) {
            if (isCurrent(member) && !claimants.contains(member) && uses.getOrDefault(member.name(), 0) == 1) {
                names.put(member.id(), member.name());
            }
        }
    }

    /** Whether the member has neither left nor been revoked. */
    public static boolean isCurrent(Member member) {
        return !member.status().isGone();
    }

    /** For where the name alone may mean another member too. */
    public static String withId(Member member) {
        return member.name() + " (" + member.id().shortText() + ")";
    }

    /** The member as a rule names it. */
    public String of(NodeId member) {
        return names.getOrDefault(member, member.toString());
    }

    /** The member as a message names it: by name, and with its short id where that is needed to tell it apart. */
    public String label(NodeId id) {
        Member member = members.get(id);
        return names.getOrDefault(id, member == null ? id.shortText() : withId(member));
    }

    /** The matching current members, as a list for a message; empty if there are none. */
    public Optional<String> list(Predicate<Member> matches) {
        List<String> found = members.values().stream()
                .filter(member -> isCurrent(member) && matches.test(member))
                .map(member -> label(member.id()))
                .sorted()
                .toList();
        int more = found.size() - MAX_LISTED;
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", found.subList(0, Math.min(found.size(), MAX_LISTED)))
                        + (more > 0 ? " and " + more + " more" : ""));
    }

    /** Renders rules for people. Signing the result gives rules with the same meaning. */
    public String write(RuleFile file) {
        KnownNames known = KnownNames.in(view);
        return editable(file).lines().stream()
                .map(line -> HostLines.text(line, known, this::of) + "\n")
                .collect(Collectors.joining());
    }

    /** The lines that people edit, without those that signing adds. */
    public RuleFile editable(RuleFile file) {
        return new RuleFile(
                file.lines().stream().filter(line -> !isImplied(line.name())).toList());
    }

    /** Signing records each member's present name anyway. */
    private boolean isImplied(RuleFile.@Nullable Name name) {
        Member member = name == null ? null : members.get(name.member());
        return name != null && member != null && member.name().equals(name.name());
    }
}

package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The last thing that an agent signs when it is stopped on purpose. It holds until the member's next announcement, so
 * nobody has to take it back.
 *
 * @param incarnation the one that ends; it makes each notice differ from the one before
 */
public record StopNotice(Purpose purpose, long incarnation) {
    /** How long a member may stay away after its notice before it is missed. */
    public static final Duration GRACE = Duration.ofSeconds(60);

    public static final String KEY = "agent";

    public static final Topic<StopNotice> TOPIC = new Topic<>(
            "stop",
            false,
            notice -> Map.of(
                    "for", notice.purpose.name().toLowerCase(Locale.ROOT),
                    "incarnation", Long.toString(notice.incarnation)),
            (key, fields) -> new StopNotice(
                    Purpose.valueOf(Topic.required(fields, "for").toUpperCase(Locale.ROOT)),
                    Long.parseLong(Topic.required(fields, "incarnation"))));

    /** Why an agent stops. */
    public enum Purpose {
        /** A signal does not say whether a start will follow, so this covers an upgrade and a reboot too. */
        SHUTDOWN,
        RESTART,
        SETTINGS
    }

    /** The purposes of the notices that hold. */
    public static Map<NodeId, Purpose> in(View view) {
        Map<NodeId, Long> incarnations =
                view.members().stream().collect(Collectors.toMap(Member::id, Member::incarnation));
        return view.facts().of(TOPIC).stream()
                .filter(fact -> fact.key().equals(KEY)
                        && fact.entry().sequence() > incarnations.getOrDefault(fact.author(), Long.MAX_VALUE))
                .collect(Collectors.toMap(Fact::author, fact -> fact.value().purpose(), (one, other) -> one));
    }
}

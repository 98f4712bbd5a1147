package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One signed text of access rules, in force or replaced. Versions are for people to look back on; they play no part in
 * judging.
 *
 * @param parts its entries, in order
 */
public record RulesVersion(List<Entry> parts) {

    /** The whole texts among one author's entries, the newest first. */
    public static List<RulesVersion> in(List<Entry> feed) {
        Map<Long, List<Entry>> unfinished = new HashMap<>();
        List<RulesVersion> versions = new ArrayList<>();
        for (Entry entry : feed) {
            if (entry.kind() == EventCodec.ACCESS_RULES && EventCodec.decode(entry) instanceof AccessRules rules) {
                if (rules.part() == 1) {
                    unfinished.put(rules.digest(), new ArrayList<>());
                }
                List<Entry> parts = unfinished.get(rules.digest());
                if (parts != null && parts.size() + 1 == rules.part()) {
                    parts.add(entry);
                    if (rules.part() == rules.parts()) {
                        versions.add(new RulesVersion(List.copyOf(parts)));
                    }
                }
            }
        }
        return versions.reversed();
    }

    /** The entry that completes it. */
    public Entry last() {
        return parts.getLast();
    }

    /** 0 for a permanent version. */
    public long trialMillis() {
        return decode(last()).trialMillis();
    }

    /** Identifies its text. */
    public long digest() {
        return decode(last()).digest();
    }

    /** Empty if the parts do not add up to the digest. */
    public Optional<String> text() {
        return RulesText.join(parts.stream().map(RulesVersion::decode).toList());
    }

    private static AccessRules decode(Entry part) {
        return (AccessRules) EventCodec.decode(part);
    }
}

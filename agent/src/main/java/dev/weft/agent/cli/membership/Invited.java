package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.json.NamedNodeJson;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Traces which members joined through whose invites. */
public final class Invited {
    private Invited() {}

    /** The names of the members that {@code member} invited after {@code time}, those they invited, and so on. */
    public static List<String> after(InvitesJson invites, String member, Instant time) {
        Map<String, String> found = new LinkedHashMap<>();
        Set<String> asked = new HashSet<>(Set.of(member));
        Deque<String> issuers = new ArrayDeque<>(List.of(member));
        while (!issuers.isEmpty()) {
            String issuer = issuers.remove();
            for (InvitesJson.ItemJson invite : invites.invites()) {
                boolean counts = !issuer.equals(member)
                        || Instant.parse(invite.issuedAt()).isAfter(time);
                if (invite.issuer().equals(issuer) && counts) {
                    for (NamedNodeJson joined : invite.joined()) {
                        if (asked.add(joined.id())) {
                            found.put(joined.id(), joined.name());
                            issuers.add(joined.id());
                        }
                    }
                }
            }
        }
        return found.values().stream().sorted(NaturalOrder.INSTANCE).toList();
    }
}

package dev.weft.controlplane.walk;

import dev.weft.controlplane.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates what a product shows into the numbers of the {@link Model}. */
public final class Numbering {
    private final Map<String, Integer> byId = new HashMap<>();
    private final Map<String, Integer> places = new HashMap<>();
    private final Map<String, Integer> configurations = new HashMap<>();

    public void machine(String id, int number) {
        byId.put(id, number);
    }

    /** The first machine to show a name or an address gives it its number. */
    public void place(String name, String address, int number) {
        places.putIfAbsent(name, number);
        places.put(address, number);
    }

    public void configuration(String publicKey, int number) {
        configurations.put(publicKey, number);
    }

    public int of(String id) {
        return byId.getOrDefault(id, 0);
    }

    public String memberLine(Role role, List<String> tags, String name, String address) {
        return Model.memberLine(role, tags, places.getOrDefault(name, 0), places.getOrDefault(address, 0));
    }

    public String guestLine(String state, String publicKey, List<String> tags, boolean exit) {
        return Model.guestLine(state, configurations.getOrDefault(publicKey, 0), tags, exit);
    }

    /** @param id as a preview gives it */
    public Product.Previewed previewed(String kind, String id, String subject) {
        String[] words = id.split(" ", 2);
        return new Product.Previewed(
                kind,
                switch (kind) {
                    case "member", "role" -> "member " + of(id);
                    case "route" -> "route " + of(words[0]) + " " + words[1];
                    case "guest", "name" -> kind + " " + id;
                    default -> "";
                },
                subject);
    }
}

package dev.weft.agent.hosts;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** The SSH host keys that members publish: one Ed25519 key each, in Base64 as OpenSSH writes it. */
final class HostKeys {
    static final String TYPE = "ssh-ed25519";

    /** The name of the type and the length of the key, followed by its 32 bytes. */
    static final Pattern KEY = Pattern.compile("AAAAC3NzaC1lZDI1NTE5AAAAI[A-P][A-Za-z0-9+/]{42}");

    private static final String FIELD = "key";

    /** The key of a fact is the {@link #TYPE}. */
    static final Topic<String> TOPIC = new Topic<>(
            "ssh-host-key",
            false,
            key -> Map.of(FIELD, key),
            (type, fields) -> check(type, Topic.required(fields, FIELD)));

    private HostKeys() {}

    /**
     * The key in a {@code .pub} file, without the comment.
     *
     * @throws IllegalArgumentException for anything else; the message never quotes the text, which may be a private key
     */
    static String parse(String text) {
        String[] words = text.strip().split("\\s+", -1);
        return check(words[0], words.length > 1 ? words[1] : "");
    }

    private static String check(String type, String key) {
        if (!type.equals(TYPE) || !KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("it is not a public key of type " + TYPE);
        }
        return key;
    }

    static Map<NodeId, String> of(View view) {
        Map<NodeId, String> keys = new HashMap<>();
        for (Fact<String> fact : view.facts().of(TOPIC)) {
            keys.put(fact.author(), fact.value());
        }
        return keys;
    }

    /** Lines for a known-hosts file. A key counts only for its author's names and aliases, never for a wildcard. */
    static List<String> lines(View view) {
        Map<NodeId, String> keys = of(view);
        HostNames names = HostNames.of(view);
        List<String> lines = new ArrayList<>();
        BiConsumer<NodeId, NamedHost> add = (id, host) -> {
            if (keys.containsKey(id)) {
                lines.add(String.join(",", names.fullNames(host)) + " " + TYPE + " " + keys.get(id));
            }
        };
        names.members().forEach(add);
        names.forEachAlias(view, add);
        return lines;
    }
}

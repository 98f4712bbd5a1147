package dev.weft.agent.cli.text;

import dev.weft.agent.decision.json.NamedNodeJson;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names of nodes in one line. */
public final class NodeNamesText {
    private static final int MAX_SHOWN = 5;

    private NodeNamesText() {}

    public static String of(List<NamedNodeJson> nodes) {
        String names = nodes.stream().limit(MAX_SHOWN).map(NamedNodeJson::name).collect(Collectors.joining(", "));
        int more = nodes.size() - MAX_SHOWN;
        return nodes.isEmpty() ? "-" : more > 0 ? names + " and " + more + " more" : names;
    }

    /** Who has decided something: its signer, or a device in the signer's console. */
    public static String from(String signer, @Nullable String device) {
        return device == null ? signer : device + " via " + signer;
    }
}

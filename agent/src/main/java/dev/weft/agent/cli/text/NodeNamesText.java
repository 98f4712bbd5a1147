package dev.weft.agent.cli.text;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names of nodes in one line. */
public final class NodeNamesText {
    private static final int MAX_SHOWN = 5;

    private NodeNamesText() {}

    public static String of(List<NamedNodeJson> nodes) {
        return nodes.isEmpty()
                ? "-"
                : Phrases.some(nodes.stream().map(NamedNodeJson::name).toList(), MAX_SHOWN);
    }

    /** Who has decided something: its signer, or a device in the signer's console. */
    public static String from(String signer, @Nullable String device) {
        return device == null ? signer : device + " via " + signer;
    }
}

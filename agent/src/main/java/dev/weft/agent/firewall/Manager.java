package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import java.util.List;

/** The program through which a firewall's rules are changed. */
public interface Manager {
    String name();

    /** The changes that add these rules. */
    List<Change> open(List<Opening> openings);

    /** Whether those changes outlast a reboot. */
    boolean saves();

    /** What else those changes open; empty if nothing. */
    default String sideEffect(List<Opening> openings) {
        return "";
    }
}

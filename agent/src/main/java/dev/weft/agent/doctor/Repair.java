package dev.weft.agent.doctor;

import dev.weft.agent.os.Change;
import java.util.List;

/**
 * What {@code weft doctor --fix} offers for a check. It outlasts a reboot.
 *
 * @param purpose whole sentences on its effects, including side effects
 */
public record Repair(String purpose, List<Change> changes) {}

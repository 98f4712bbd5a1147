package dev.weft.agent.decision.json;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.List;

/**
 * Who may decide. Every other member is a plain one.
 *
 * @param owners the most senior first
 * @param admins by name
 * @param recoverable whether the network has a recovery phrase
 */
public record RolesJson(List<NamedNodeJson> owners, List<NamedNodeJson> admins, boolean recoverable) {
    public static RolesJson of(View view) {
        return new RolesJson(
                view.owners().bySeniority().stream()
                        .flatMap(owner -> view.member(owner).stream())
                        .map(NamedNodeJson::of)
                        .toList(),
                view.members().stream()
                        .filter(member ->
                                MemberNames.isCurrent(member) && view.owners().roleOf(member) == Role.ADMIN)
                        .sorted(Comparator.comparing(Member::name))
                        .map(NamedNodeJson::of)
                        .toList(),
                view.owners().isRecoverable());
    }
}

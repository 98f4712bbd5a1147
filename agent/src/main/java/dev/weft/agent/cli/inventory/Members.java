package dev.weft.agent.cli.inventory;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members as this machine has listed them. */
record Members(MembersJson listed) {
    /** Those that have neither left nor were revoked. */
    Stream<MemberJson> current() {
        return listed.members().stream().filter(MemberJson::isCurrent);
    }

    Stream<MemberJson> others() {
        return current().filter(member -> !member.self());
    }

    Stream<MemberJson> called(String name) {
        return current().filter(member -> member.name().equals(name));
    }

    /** Also those that are out. */
    Stream<MemberJson> everCalled(String name) {
        return listed.members().stream().filter(member -> member.name().equals(name));
    }

    Optional<MemberJson> withId(@Nullable String id) {
        return current().filter(member -> member.id().equals(id)).findFirst();
    }

    boolean isSelfOwner() {
        return current().anyMatch(member -> member.self() && member.isOwner());
    }

    static String text(MemberJson member) {
        return member.name() + " (" + member.id() + ")";
    }
}

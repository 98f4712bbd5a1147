package dev.weft.controlplane;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a member may decide. Each role includes the rights of those before it. */
public enum Role {
    /** Decides only about its own machine. */
    MEMBER,
    /** Invites, and revokes those who joined through it. */
    ADMIN,
    /** Revokes anybody, withdraws any invite, sets roles and edits the network's rules. */
    OWNER;

    /** The name for users and programs. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The role with this {@link #word}. */
    public static Optional<Role> of(String word) {
        return Stream.of(values()).filter(role -> role.word().equals(word)).findFirst();
    }
}

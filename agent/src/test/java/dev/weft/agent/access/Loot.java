package dev.weft.agent.access;

/** What the thief of a {@link TheftWalk} has, and the command that ends the theft. */
enum Loot {
    MEMBER("", "revoke"),
    FOUNDER("", "recover"),
    LAPTOP_SESSION("", "revoke"),
    OWNER("--owner", "recover"),
    FOUNDER_WITHOUT_PHRASE("", "revoke"),
    PHONE_SESSION("", "revoke"),
    ADMIN("--admin", "revoke"),
    OWNER_WITHOUT_PHRASE("--owner", "revoke");

    /** The options of the laptop's invite. */
    final String invite;

    final String remedy;

    Loot(String invite, String remedy) {
        this.invite = invite;
        this.remedy = remedy;
    }

    static Loot of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    String device() {
        return this == PHONE_SESSION ? "phone" : "laptop";
    }

    boolean isFounder() {
        return this == FOUNDER || this == FOUNDER_WITHOUT_PHRASE;
    }

    boolean isOwner() {
        return isFounder() || invite.equals("--owner");
    }

    boolean isSession() {
        return this == LAPTOP_SESSION || this == PHONE_SESSION;
    }
}

package dev.weft.agent.access;

import java.util.List;

/**
 * One thing that somebody can have. A <em>place</em> is what a successor or a renewed guest takes over; it bears the
 * label of its first device.
 *
 * @param who a place, except where the factory says otherwise
 */
record Access(String who, String what) {
    static final String OWNER = "owner";
    static final String ADMIN = "admin";
    static final String ALIAS = "photos";
    static final String DOMAIN = "office.internal";

    /** Any member gets the alias by calling itself so. */
    static final Access FREE_NAME = name("a member of that name");

    static final Access PUBLIC_QUERIES = queries("the public resolver");

    private static final String TAG = "has tag:";
    private static final String PORT = "reaches ";

    static Access key(String device) {
        return new Access(device, "is admitted with its own key");
    }

    static Access role(String device, String role) {
        return new Access(device, "is an " + role);
    }

    static Access place(String place) {
        return new Access(place, "or its successor is in");
    }

    static Access tag(String place, String tag) {
        return new Access(place, TAG + tag);
    }

    /** At any address of the machine. */
    static Access port(String place, String machine, int port) {
        return new Access(place, PORT + machine + ":" + port);
    }

    static Access name(String place) {
        return new Access(place, "answers for " + ALIAS + ".weft");
    }

    static Access queries(String place) {
        return new Access(place, "gets the queries for " + DOMAIN);
    }

    boolean isPort() {
        return what.startsWith(PORT);
    }

    boolean isPortOf(String machine) {
        return what.startsWith(PORT + machine + ":");
    }

    boolean isRole() {
        return equals(role(who, OWNER)) || equals(role(who, ADMIN));
    }

    boolean isTag() {
        return what.startsWith(TAG);
    }

    boolean isName() {
        return equals(name(who));
    }

    boolean isQueries() {
        return equals(queries(who));
    }

    /** Whether this port is among those that the end of a rule names. */
    boolean fits(List<String> words) {
        List<String> own = Report.words(what);
        return words.contains(own.get(1)) && (!words.contains("port") || words.contains(own.get(2)));
    }

    @Override
    public String toString() {
        return who + " " + what;
    }
}

package dev.weft.agent.cli.text;

import dev.weft.agent.http.json.StatusJson.ForkJson;

/** Explains a fork to the user, and what to do about it. */
public final class ForkText {
    private ForkText() {}

    public static String of(ForkJson fork) {
        String what = (fork.self() ? "this machine" : fork.name()) + " signed "
                + count(fork.times().size())
                + " entries number " + fork.entry() + " (" + String.join(", ", fork.times()) + "): its state was "
                + "cloned or restored from an old backup.";
        if (fork.status().equals("revoked")) {
            return what + " It is revoked, so there is nothing to do.";
        }
        String advice = " If only one machine runs with its keys, there is nothing to do. Otherwise: ";
        return what
                + advice
                + (fork.self() ? "stop the other one; or let" : "let")
                + " an admin who invited it run 'weft revoke " + fork.name()
                + "', and let each machine join again: 'weft"
                + " down', move its state folder away, 'weft join' with a new invite";
    }

    private static String count(int entries) {
        return entries == 2 ? "two" : String.valueOf(entries);
    }
}

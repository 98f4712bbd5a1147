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
        String advice =
                " If only one machine runs with its keys, there is nothing to do. If a copy runs too, run 'weft join --new-identity' there, with a new invite. If its keys were stolen: ";
        return what
                + advice
                + "let an admin who invited it run 'weft revoke " + fork.name()
                + "', and let the machine join again";
    }

    private static String count(int entries) {
        return entries == 2 ? "two" : String.valueOf(entries);
    }
}

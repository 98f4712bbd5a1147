package dev.weft.lab;

import dev.weft.lab.process.Deadline;
import java.time.Duration;

/** Repeats assertions until they hold. Unlike with {@link LabWait}, a failure shows the value that was last seen. */
final class Eventually {
    private Eventually() {}

    static void holds(Runnable assertions) {
        holdsWithin(LabWait.SOON, assertions);
    }

    static void holdsWithin(Duration limit, Runnable assertions) {
        if (!Deadline.of(limit).eventually(() -> pass(assertions))) {
            assertions.run();
            throw new AssertionError("it held only after more than " + limit.toSeconds() + " s");
        }
    }

    private static boolean pass(Runnable assertions) {
        try {
            assertions.run();
            return true;
        } catch (AssertionError e) {
            return false;
        }
    }
}

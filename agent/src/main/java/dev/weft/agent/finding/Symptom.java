package dev.weft.agent.finding;

/** What a user notices first; the manual groups the findings by it. */
public enum Symptom {
    START("The agent does not start or does not answer"),
    MEMBERSHIP("A member is missing, dead or there twice"),
    TUNNELS("A member is alive, but traffic does not get through"),
    ROUTES("A route, a guest or an exit does not work"),
    NAMES("A name does not resolve"),
    RULES("A rule or a revocation does not take effect"),
    OWNERS("The network could be lost with a machine"),
    MACHINE("The disk or the clock is at fault");

    private final String heading;

    Symptom(String heading) {
        this.heading = heading;
    }

    String heading() {
        return heading;
    }
}

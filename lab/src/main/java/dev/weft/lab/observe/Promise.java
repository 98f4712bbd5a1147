package dev.weft.lab.observe;

/** The guarantees that the scenarios can demonstrate, quoted from {@code docs/1-decide/guarantees.md}. */
enum Promise {
    ANY_MEMBER_ADMITS("Any member is enough to join through"),
    ONE_VIEW("All machines come to the same view"),
    KILL_IS_NOTICED("within about a second when a process is killed"),
    SILENCE_IS_NOTICED("within about 3 s when a machine falls silent"),
    LEAVING_IS_NO_FAILURE("A machine that leaves is not taken for dead"),
    RETURNS_AS_ANOTHER("It can come back only as a new member"),
    TUNNELS_GO_ON("Tunnels go on while it is stopped, upgraded or has crashed"),
    WORDS_SURVIVE("What an agent has told others survives its crash"),
    HALVES_GO_ON("each half goes on; they join again by themselves"),
    OLD_DISK_CATCHES_UP("it fetches its own entries and continues"),
    CUT_OFF_NOTICES("it shows the others as dead after some seconds"),
    COORDINATOR_NOTICES("Under a coordinator, either takes about 3 s"),
    REPORTS_AGAIN("a member says that its view is old, and reports again by itself"),
    TUNNELS_NEED_NO_COORDINATOR("the tunnels stay as they are"),
    NO_DEATH_WITHOUT_COORDINATOR("the coordinator's own failure makes nobody dead"),
    NOTHING_IS_LOST("What the daemon has accepted is not lost"),
    DELIVERED_IS_STORED("delivered means: stored on the receiver's disk"),
    SHOWN_ONCE("A direct message is shown at most once"),
    ONE_ORDER("All machines show the same order"),
    PARTITIONS_CLOSE("After a partition everybody gets all messages that anybody reachable still keeps");

    /**
     * Factor by which a promised time may be exceeded: the guarantee says "about", and all lab nodes share one
     * machine's processors.
     */
    static final int TOLERANCE = 2;

    private final String words;

    Promise(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}

package dev.weft.agent.kernel;

/** The kinds of {@link Step}, for exhaustive switches. */
public enum StepKind {
    CREATE_INTERFACE("create-interface"),
    REMOVE_INTERFACE("remove-interface"),
    SET_ACCESS("set-access"),
    SET_TABLE("set-table"),
    SET_KEY_AND_PORT("set-key-and-port"),
    SET_MTU("set-mtu"),
    ADD_ADDRESS("add-address"),
    REMOVE_ADDRESS("remove-address"),
    LINK_UP("link-up"),
    LINK_DOWN("link-down"),
    ADD_ROUTE("add-route"),
    ADD_TABLE_ROUTE("add-table-route"),
    REMOVE_TABLE_ROUTE("remove-table-route"),
    ADD_RULE("add-rule"),
    REMOVE_RULE("remove-rule"),
    SET_FORWARDING("set-forwarding"),
    SET_SOURCE_MARK("set-source-mark"),
    ADD_PEER("add-peer"),
    CHANGE_PEER("change-peer"),
    REMOVE_PEER("remove-peer");

    private final String word;

    StepKind(String word) {
        this.word = word;
    }

    /** The name used in {@code weft plan --json} and the log. */
    public String word() {
        return word;
    }
}

package dev.weft.chat.agent;

/** Receives updates from the agent. Called on the link's thread, one call at a time. */
public interface AgentListener {
    /** Reports the current members, which implies that the agent is reachable. */
    void members(AgentView view);

    /**
     * The agent is unreachable, so further changes are unknown. This implies nothing about the members.
     *
     * @param cause the cause and the fix, worded for the user
     */
    void unreachable(String cause);

    /**
     * Whether the agent announces this chat to the others.
     *
     * @param problem why it does not; empty when it does
     */
    void announced(String problem);
}

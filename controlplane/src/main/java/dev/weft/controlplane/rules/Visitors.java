package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;

/** The sender that stands for hosts on the internet whose packets an exit passes on with their own addresses. */
public final class Visitors {
    /** No name has a colon, so a line that was written for a member never comes to mean the internet. */
    public static final String WORD = "from:internet";

    /** No key has this id, so version 0.8 takes a line about it for one about a member that is gone. */
    public static final NodeId ID = new NodeId(0, 1);

    static final Party PARTY = new Party.One(ID);

    private Visitors() {}
}

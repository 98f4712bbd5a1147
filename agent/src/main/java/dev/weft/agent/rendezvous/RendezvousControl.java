package dev.weft.agent.rendezvous;

import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.invite.RendezvousTicket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** This machine's part in the rendezvous, as the HTTP interface needs it. Safe for all threads. */
public interface RendezvousControl {
    /** The ticket for an invite that this machine has just issued. */
    RendezvousTicket ticket(Invite invite, Rendezvous rendezvous);

    /** Whom this machine is looking for. */
    List<SearchJson> searches();

    /**
     * One search.
     *
     * @param subject a member's name, "invite NAME" or "the inviter"
     * @param published whether a node of the DHT has accepted this machine's present record
     * @param found where the other side's record says that its agent is; null without such a record
     */
    record SearchJson(
            String subject, boolean published, @Nullable String found, long nextLookupSeconds) {}
}

package dev.weft.agent.link;

import dev.weft.agent.path.TunnelState;
import dev.weft.controlplane.Member;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on the link to one member.
 *
 * @param detail the cause in words, which call the member {@code it}
 * @param isAway whether neither its agent nor its machine is known to be there
 * @param needs the members that do not answer, and without which it is out of reach even if it runs
 * @param path WireGuard's endpoint and counters. Its status is evidence, and not for showing
 * @param relay the member through which the traffic goes, if any
 * @param isOverTcp whether the path to the member, or to its relay, is a WebSocket
 * @param roundTripMillis empty unless the link works and the member's agent answers
 * @param packetBytes the largest packet that was seen to get through
 */
public record Link(
        Member member,
        State state,
        Cause cause,
        String detail,
        boolean isAway,
        List<Member> needs,
        TunnelState path,
        @Nullable Member relay,
        boolean isOverTcp,
        OptionalLong roundTripMillis,
        OptionalInt packetBytes) {

    /** Whether packets get through. */
    public enum State {
        UP,
        RELAYED,
        DOWN,
        /** There is no session, and none is needed until the first packet. */
        IDLE,
        UNKNOWN,
        /** This machine has no WireGuard peer for the member. */
        NONE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Directly or through a relay. */
        public boolean works() {
            return this == UP || this == RELAYED;
        }
    }

    /** Whether the machine is there, and has been without its agent for longer than planned. */
    public boolean lacksAgent() {
        return cause == Cause.AGENT_DOWN || (cause == Cause.STAYS_STOPPED && !isAway);
    }

    /** The commands that end the cause, where any do. */
    public Remedy remedy() {
        return lacksAgent() ? Remedy.on(member.name(), "", "weft up") : Remedy.PERSON;
    }
}

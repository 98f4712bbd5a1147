package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An expect line. It grants and denies nothing; see {@link Expectations}.
 *
 * @param line its number in the file, from 1
 * @param reaches false if the sender must never reach the receiver
 * @param ports all when the line names none
 */
public record Expectation(int line, Party from, boolean reaches, Party to, PortSet ports) {
    /** The line as written in a file. */
    public String text(Function<NodeId, String> names) {
        return "expect " + from.text(names) + (reaches ? " reaches " : " never reaches ") + to.text(names)
                + (ports.isAll() ? "" : " port " + ports);
    }

    /** The ports on which this access is not as expected. Where no protocol or no port is named, any one is enough. */
    PortSet violatedBy(PortSet open) {
        if (!reaches) {
            return open.intersect(ports);
        } else if (ports.isAll()) {
            return open.hasPorts() ? PortSet.NONE : ports;
        }
        return ports.minus(open).minus(ports.narrowedToBothProtocols().intersect(open.widenedToBothProtocols()));
    }

    <T extends Party> Stream<T> parties(Class<T> kind) {
        return Stream.of(from, to).filter(kind::isInstance).map(kind::cast);
    }

    Stream<String> tags() {
        return parties(Party.Tagged.class).map(Party.Tagged::tag);
    }
}

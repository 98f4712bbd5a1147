package dev.weft.controlplane.embedded;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.nodeplane.ViewDiff;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events of one watcher. An admission holds no name, so a newcomer is left out until it has announced itself. */
final class NamedEvents implements ControlPlane.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(NamedEvents.class);

    private final Consumer<MembershipEvent> watcher;
    private @Nullable View told;

    NamedEvents(Consumer<MembershipEvent> watcher) {
        this.watcher = watcher;
    }

    static List<Member> current(View view) {
        return named(view).members().stream().filter(MemberNames::isCurrent).toList();
    }

    private static View named(View view) {
        return view.withMembers(
                view.members().stream().filter(Member::hasAnnounced).toList());
    }

    @Override
    public void changed(Snapshot snapshot, List<MembershipEvent> reported) {
        View now = named(snapshot.view());
        View before = told == null ? withOnlyTheGone(now) : told;
        told = now;
        ViewDiff.events(before, now, reported).forEach(this::tell);
    }

    /** A watcher that throws still hears of the other members in the same change. */
    private void tell(MembershipEvent event) {
        try {
            watcher.accept(event);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) {
            LOG.error("watcher.failed", e);
        }
    }

    /** Those who went before the watcher came are no news to it. */
    private static View withOnlyTheGone(View view) {
        return view.withMembers(view.members().stream()
                .filter(member -> !MemberNames.isCurrent(member))
                .toList());
    }
}

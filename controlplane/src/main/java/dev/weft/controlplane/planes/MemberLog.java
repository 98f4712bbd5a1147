package dev.weft.controlplane.planes;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.AccountEvents;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes the events about members into the log. */
final class MemberLog {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLog.class);

    private MemberLog() {}

    static void write(MembershipEvent event, Snapshot snapshot) {
        Member member = event.member();
        Account before = event.before();
        Observation now = snapshot.account(member).now();
        Map<String, String> further = new LinkedHashMap<>();
        further.put(
                "was",
                before == null || before.now().status() == now.status()
                        ? ""
                        : before.now().status().word());
        further.put("reason", now.reason().word());
        further.put("detail", now.detail(snapshot));
        further.put("change", String.join("; ", event.changes().values()));
        // The coordinator's word is in no entry.
        boolean isCoordinators = now.reason() == Observation.Reason.COORDINATOR
                || (before != null
                        && before.now().reason() == Observation.Reason.COORDINATOR
                        && event.kind() == MembershipEvent.Kind.RECOVERED);
        LoggingEventBuilder line = (event.changes().containsKey(AccountEvents.BOOKKEEPING)
                        ? LOG.atDebug()
                        : LOG.atInfo())
                .setMessage(event.kind().word())
                .addKeyValue("member", member.id().shortText())
                .addKeyValue("name", member.name())
                .addKeyValue("incarnation", member.incarnation())
                .addKeyValue(
                        isCoordinators ? "says" : "cause",
                        isCoordinators
                                ? PlaneKind.COORDINATOR.word()
                                : member.cause().shortText());
        for (Map.Entry<String, String> field : further.entrySet()) {
            line = field.getValue().isEmpty() ? line : line.addKeyValue(field.getKey(), field.getValue());
        }
        line.log();
    }
}

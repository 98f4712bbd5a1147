package dev.weft.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;

/**
 * Lists all packages, each above those that may depend on it. This rules out dependency cycles, including indirect
 * ones.
 */
public final class PackageOrder {
    static final List<String> PACKAGES = List.of(
            "controlplane.collection",
            "controlplane.encoding",
            "controlplane.surroundings",
            "controlplane.time",
            "controlplane.udp",
            "controlplane.underlay",
            "controlplane.metrics",
            "controlplane.identity",
            "controlplane.feed",
            "controlplane",
            "controlplane.naming",
            "controlplane.routing",
            "controlplane.rules",
            "controlplane.invite",
            "controlplane.ledger.event",
            "controlplane.ledger.trust",
            "controlplane.ledger",
            "controlplane.ledger.inquiry",
            "controlplane.ledger.plan",
            "controlplane.coordinator.protocol",
            "controlplane.coordinator",
            "controlplane.coordinator.service.core",
            "controlplane.coordinator.service",
            "controlplane.detector",
            "controlplane.nodeplane.step",
            "controlplane.nodeplane.wire",
            "controlplane.nodeplane.delivery",
            "controlplane.nodeplane.reach",
            "controlplane.nodeplane.replication",
            "controlplane.nodeplane.admission",
            "controlplane.nodeplane.core",
            "controlplane.nodeplane",
            "controlplane.embedded",
            "controlplane.account",
            "controlplane.planes",
            "program.log",
            "program.command",
            "program.json",
            "program.http",
            "program.client",
            "agent.finding",
            "agent.config",
            "agent.metrics",
            "agent.os",
            "agent.os.network",
            "agent.wireguard",
            "agent.os.netlink",
            "agent.os.machine",
            "agent.dht",
            "agent.portmap",
            "agent.instance",
            "agent.hosts",
            "agent.dns",
            "agent.plane",
            "agent.kernel",
            "agent.routing",
            "agent.reconcile.desired",
            "agent.path",
            "agent.link",
            "agent.endpoint",
            "agent.tcp",
            "agent.rendezvous",
            "agent.reconcile",
            "agent.rules.edit",
            "agent.rules",
            "agent.diagnosis",
            "agent.announcement",
            "agent.decision.json",
            "agent.decision",
            "agent.http.json",
            "agent.http.connection",
            "agent.http.console",
            "agent.http.client",
            "agent.http.event",
            "agent.http.view",
            "agent.http.monitoring",
            "agent.http",
            "agent.hook",
            "agent.firewall",
            "agent.doctor",
            "agent.report",
            "agent.daemon",
            "agent.cli.text",
            "agent.cli.command",
            "agent.cli.manual",
            "agent.cli.rules",
            "agent.cli.routing",
            "agent.cli.membership",
            "agent.cli.plane",
            "agent.cli.machine",
            "agent.cli.inventory",
            "agent.cli",
            "lab.process",
            "lab.network",
            "lab",
            "lab.demo",
            "lab.observe",
            "lab.page",
            "lab.command",
            "chat.text",
            "chat.conversation",
            "chat.store",
            "chat.store.sqlite",
            "chat.core.frame",
            "chat.core.step",
            "chat.core.group",
            "chat.core.attention",
            "chat.core.files",
            "chat.core.direct",
            "chat.core.people",
            "chat.core.rooms",
            "chat.core",
            "chat.agent",
            "chat.net",
            "chat.files",
            "chat",
            "chat.web",
            "chat.terminal.model",
            "chat.terminal.drawing",
            "chat.terminal",
            "chat.cli.text",
            "chat.cli.command",
            "chat.cli.people",
            "chat.cli",
            "simulator.engine",
            "simulator.mesh",
            "simulator.chat",
            "simulator.scale.network",
            "simulator.scale.swim",
            "simulator.scale.weft",
            "simulator.scale",
            "simulator",
            "bench",
            "bench.load",
            "bench.lab",
            "bench.fleet",
            "bench.reach",
            "bench.reconcile",
            "bench.scale",
            "bench.coordinator");

    private PackageOrder() {}

    /**
     * Returns the rule for a root package. The root is a parameter so that the rule can be tested on planted
     * violations.
     */
    public static ArchRule below(String root) {
        return classes()
                .that()
                .resideInAPackage(root + "..")
                .should(new ArchCondition<JavaClass>("know only packages that stand above its own in PackageOrder") {
                    @Override
                    public void check(JavaClass javaClass, ConditionEvents events) {
                        int own = place(root, javaClass);
                        if (own < 0) {
                            String message = javaClass.getPackageName() + " has no place in PackageOrder";
                            events.add(SimpleConditionEvent.violated(javaClass, message));
                        }
                        for (Dependency dependency : javaClass.getDirectDependenciesFromSelf()) {
                            if (place(root, dependency.getTargetClass()) > own) {
                                events.add(SimpleConditionEvent.violated(javaClass, dependency.getDescription()));
                            }
                        }
                    }
                });
    }

    /** The index of the class's package, or -1 if it is unlisted or outside this project. */
    private static int place(String root, JavaClass javaClass) {
        String name = javaClass.getPackageName();
        return name.startsWith(root + ".") ? PACKAGES.indexOf(name.substring(root.length() + 1)) : -1;
    }
}

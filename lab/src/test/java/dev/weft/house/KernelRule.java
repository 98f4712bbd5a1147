package dev.weft.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.weft.agent.os.ChangesKernel;
import dev.weft.agent.os.CommandRunner;
import java.util.stream.Stream;

/**
 * Only the applier changes the kernel's network. The adapters beneath it mark their writes with {@link ChangesKernel}.
 */
final class KernelRule {
    private KernelRule() {}

    static ArchRule below(String root) {
        return classes()
                .that()
                .resideInAPackage(root + ".agent..")
                .should(new ArchCondition<JavaClass>("leave changes of the kernel to the applier") {
                    @Override
                    public void check(JavaClass javaClass, ConditionEvents events) {
                        javaClass.getCodeUnitAccessesFromSelf().stream()
                                .filter(access -> writesItself(root, access) || runsProgramInCore(root, access))
                                .forEach(access ->
                                        events.add(SimpleConditionEvent.violated(javaClass, access.getDescription())));
                    }
                });
    }

    private static boolean writesItself(String root, JavaCodeUnitAccess<?> access) {
        JavaClass caller = access.getOriginOwner();
        boolean isAdapter = isIn(root, caller, "agent.os") && access.getOrigin().isAnnotatedWith(ChangesKernel.class);
        return access.getTarget().isAnnotatedWith(ChangesKernel.class)
                && !isAdapter
                && !caller.getName().equals(root + ".agent.kernel.Applier");
    }

    /** Running {@code ip}, {@code wg} or {@code nft} directly would be a way around the marks. */
    private static boolean runsProgramInCore(String root, JavaCodeUnitAccess<?> access) {
        return access.getTargetOwner().isAssignableTo(CommandRunner.class)
                && access.getName().startsWith("run")
                && Stream.of("agent.kernel", "agent.reconcile", "agent.routing", "agent.http", "agent.daemon")
                        .anyMatch(core -> isIn(root, access.getOriginOwner(), core));
    }

    private static boolean isIn(String root, JavaClass javaClass, String relativePackage) {
        return javaClass.getName().startsWith(root + "." + relativePackage + ".");
    }
}

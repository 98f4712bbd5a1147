package dev.weft.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodReference;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.Set;

/** What the agent's loop owns needs no locks, because a request reaches it only as a task on that loop. */
final class LoopRule {
    private static final Set<String> OWNED = Set.of(
            "FactsSource",
            "InheritedName",
            "OwnAddresses",
            "OwnAnnouncement",
            "KeyRotation",
            "EndpointSources",
            "LanSource",
            "Nat64Discovery",
            "TcpTransport");

    private static final Set<String> OWNERS = Set.of("AgentDaemon", "AgentLauncher");

    private LoopRule() {}

    static ArchRule below(String root) {
        DescribedPredicate<JavaClass> owned = DescribedPredicate.describe(
                "belong to the loop",
                type -> type.getName().startsWith(root + ".agent.") && OWNED.contains(outermost(type)));
        return CompositeArchRule.of(noMembers()
                        .that()
                        .areDeclaredInClassesThat(owned)
                        .should()
                        .haveModifier(JavaModifier.SYNCHRONIZED)
                        .orShould()
                        .haveModifier(JavaModifier.VOLATILE))
                .and(noClasses()
                        .should()
                        .accessTargetWhere(DescribedPredicate.describe(
                                "is the loop's, from another thread",
                                (JavaAccess<?> access) -> owned.test(access.getTargetOwner()) && !isOnLoop(access))));
    }

    /** Requests call the public methods of the daemon. */
    private static boolean isOnLoop(JavaAccess<?> access) {
        String origin = outermost(access.getOriginOwner());
        return OWNED.contains(origin)
                || (OWNERS.contains(origin)
                        && (!access.getOrigin().getModifiers().contains(JavaModifier.PUBLIC)
                                || access.isDeclaredInLambda()
                                || access instanceof JavaMethodReference
                                || access.getName().equals("close")));
    }

    private static String outermost(JavaClass type) {
        return type.getEnclosingClass().map(LoopRule::outermost).orElse(type.getSimpleName());
    }
}

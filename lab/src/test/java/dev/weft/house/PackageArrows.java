package dev.weft.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShouldConjunction;
import com.tngtech.archunit.lang.syntax.elements.ClassesThat;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Package dependency rules: a package may depend only on those above it in {@link PackageOrder}, and some are
 * restricted further.
 */
final class PackageArrows {

    private final String root;
    private final Map<String, ArchRule> rules = new LinkedHashMap<>();

    private PackageArrows(String root) {
        this.root = root;
    }

    /**
     * Returns the rules for a root package, by name. The root is a parameter so that the rules can be tested on planted
     * violations.
     */
    static Map<String, ArchRule> below(String root) {
        PackageArrows arrows = new PackageArrows(root);
        arrows.rules.put("order", PackageOrder.below(root));
        arrows.mayKnowOnly("encoding", "controlplane.encoding");
        arrows.mayKnowOnly(
                "identity",
                "controlplane.identity",
                "controlplane.encoding",
                "controlplane.collection",
                "controlplane.surroundings");
        arrows.mayKnowOnly(
                "feed",
                "controlplane.feed",
                "controlplane.encoding",
                "controlplane.identity",
                "controlplane.time",
                "controlplane.surroundings");
        arrows.mustNotKnow(
                "nodeplane", "controlplane.nodeplane..", "controlplane.planes..", "controlplane.coordinator..");
        arrows.mustNotKnow("detector", "controlplane.detector..", "controlplane.nodeplane..", "controlplane.feed..");
        arrows.noSockets("detector without sockets", "controlplane.detector..");
        arrows.mayKnowOnlyBelow("program", "program..", "program..", "controlplane.surroundings");
        arrows.mayKnowOnly("agent.instance", "agent.instance", "agent.os", "controlplane.surroundings");
        arrows.mustNotKnow("agent.doctor", "agent.doctor..", "agent.reconcile..", "agent.cli..");
        arrows.mustNotKnow("agent.http", "agent.http..", "agent.reconcile..", "agent.wireguard..");
        arrows.mayKnowOnlyBelow(
                "chat",
                "chat..",
                "chat..",
                "program..",
                "controlplane",
                "controlplane.feed",
                "controlplane.identity",
                "controlplane.time",
                "controlplane.collection",
                "controlplane.encoding");
        arrows.mustNotKnow("chat.core", "chat.core..", "chat.store.sqlite..", "chat.net..", "chat.agent..");
        arrows.mayKnowOnly(
                "chat.store",
                "chat.store",
                "chat.store.sqlite",
                "chat.conversation",
                "controlplane",
                "controlplane.feed",
                "controlplane.time",
                "controlplane.identity",
                "controlplane.encoding");
        arrows.mayKnowOnly(
                "chat.net", "chat.net", "controlplane.identity", "controlplane.time", "controlplane.encoding");
        arrows.mayKnowOnly(
                "chat.agent",
                "chat.agent",
                "controlplane",
                "controlplane.identity",
                "controlplane.time",
                "program.client",
                "program.json");
        arrows.mayKnowOnly(
                "chat.terminal",
                "chat.terminal",
                "chat.terminal.drawing",
                "chat.terminal.model",
                "chat.text",
                "controlplane.time",
                "program.client",
                "program.json");
        return arrows.rules;
    }

    private void mayKnowOnly(String name, String own, String... others) {
        mayKnowOnlyBelow(
                name,
                own + "..",
                Stream.concat(Stream.of(own), Arrays.stream(others)).toArray(String[]::new));
    }

    private void mayKnowOnlyBelow(String name, String own, String... known) {
        rules.put(
                name,
                classes()
                        .that()
                        .resideInAPackage(full(own))
                        .should()
                        .onlyDependOnClassesThat(outsideOf(root).or(amongst(full(known))))
                        .as("what " + own + " may know of this project: " + String.join(", ", known))
                        .allowEmptyShould(true));
    }

    private void mustNotKnow(String name, String own, String... forbidden) {
        rules.put(name, dependenciesOf(own).resideInAnyPackage(full(forbidden)).allowEmptyShould(true));
    }

    private void noSockets(String name, String own) {
        rules.put(
                name,
                dependenciesOf(own)
                        .haveNameMatching("java\\.nio\\.channels\\..*|java\\.net\\..*Socket")
                        .allowEmptyShould(true));
    }

    /** Starts a rule that forbids dependencies of the package; the caller specifies which. */
    private ClassesThat<ClassesShouldConjunction> dependenciesOf(String own) {
        return noClasses().that().resideInAPackage(full(own)).should().dependOnClassesThat();
    }

    private static DescribedPredicate<JavaClass> outsideOf(String root) {
        return DescribedPredicate.describe(
                "are not of this project", type -> !type.getPackageName().startsWith(root));
    }

    /** Matches classes by fully qualified package or type name. */
    private static DescribedPredicate<JavaClass> amongst(String... packagesOrTypes) {
        return JavaClass.Predicates.resideInAnyPackage(packagesOrTypes)
                .or(DescribedPredicate.describe(
                        "named types", type -> List.of(packagesOrTypes).contains(type.getName())));
    }

    private String full(String relative) {
        return root + "." + relative;
    }

    private String[] full(String[] relative) {
        return Arrays.stream(relative).map(this::full).toArray(String[]::new);
    }
}

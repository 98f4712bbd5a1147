package dev.weft.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;

/** Only classes listed in the table may have an effect. */
final class EffectRule {

    private EffectRule() {}

    static ArchRule of(Effect effect, String root, List<AllowedEffect> table) {
        return classes()
                .that()
                .resideInAnyPackage(effect.scope(root))
                .should(new ArchCondition<JavaClass>("be named in AllowedEffect where it " + effect.description()) {
                    @Override
                    public void check(JavaClass javaClass, ConditionEvents events) {
                        if (table.stream().noneMatch(allowed -> allowed.covers(effect, root, javaClass))) {
                            report(effect, javaClass, events);
                        }
                    }
                })
                .because("a core is given the outside world, and the rest of the agent gets it from its Surroundings")
                .allowEmptyShould(true);
    }

    private static void report(Effect effect, JavaClass javaClass, ConditionEvents events) {
        for (JavaAccess<?> access : javaClass.getAccessesFromSelf()) {
            if (effect.isDoneBy(access)) {
                events.add(SimpleConditionEvent.violated(
                        javaClass, javaClass.getName() + " " + effect.description() + ": " + access.getDescription()));
            }
        }
    }
}

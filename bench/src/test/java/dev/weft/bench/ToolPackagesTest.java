package dev.weft.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.weft.house.PackageOrder;
import dev.weft.simulator.engine.Schedule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the package order of the simulator and the benches, which the agent's house rules cannot see. */
@Tag("slow")
class ToolPackagesTest {
    @Test
    void packagesDependOnlyOnThoseAboveThem() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("dev.weft.simulator", "dev.weft.bench");
        assertThat(classes.contain(Schedule.class)).isTrue();
        assertThat(classes.contain(Figures.class)).isTrue();
        PackageOrder.below("dev.weft").check(classes);
    }
}

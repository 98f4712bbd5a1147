package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.process.LabFolder;
import picocli.CommandLine.Option;

/** A verb that acts on the lab selected with {@code --name}. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class NamedLabVerb extends LabVerb {
    @Option(
            names = "--name",
            paramLabel = "LAB",
            defaultValue = LabFolder.DEFAULT_NAME,
            description = "Which lab, where there are several (default: ${DEFAULT-VALUE}).")
    private String labName;

    final LabFolder folder() {
        return LabFolder.of(labName);
    }

    final Lab lab() {
        return Lab.open(folder());
    }
}

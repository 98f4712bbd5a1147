package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.doctor.Check;
import dev.weft.agent.doctor.Doctor;
import dev.weft.agent.doctor.Repair;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.Change;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The dialog of {@code weft doctor --fix}. It checks again after each repair, since one may make another needed, or
 * needless.
 */
final class RepairDialog {
    /** There are four kinds of repair, for up to three programs. */
    private static final int MAX_REPAIRS = 12;

    /** On a small machine, firewalld takes many seconds to reload. */
    private static final long CHANGE_WITHIN_MILLIS = 120_000;

    private final WeftCommand command;
    private final Supplier<List<Check>> doctor;
    private final Set<String> offered = new HashSet<>();

    RepairDialog(WeftCommand command, Supplier<List<Check>> doctor) {
        this.command = command;
        this.doctor = doctor;
    }

    /** Returns the checks as they stand afterwards. */
    List<Check> run(boolean yes, boolean dryRun) {
        if (!FolderOwner.isRoot()) {
            throw new CliException("only root may see and change the firewall", command.again());
        }
        PrintWriter terminal = command.err();
        List<Check> checks = doctor.get();
        boolean isChanged = false;
        boolean isSettled = true;
        for (Optional<Repair> next = next(checks); next.isPresent(); next = next(checks)) {
            Repair repair = next.get();
            terminal.println(repair.purpose());
            terminal.print(repair.changes().stream()
                    .map(Change::show)
                    .collect(Collectors.joining("\n"))
                    .indent(2));
            if (!dryRun && (yes || confirms())) {
                terminal.println("Making the change …");
                terminal.flush();
                repair.changes()
                        .forEach(change -> change.make(ProcessRunner.local().withTimeLimit(CHANGE_WITHIN_MILLIS)));
                isChanged = true;
                checks = doctor.get();
                isSettled = unoffered(checks).isEmpty();
                if (isSettled) {
                    // That may bring another repair: Docker writes its rules again a moment after firewalld has
                    // reloaded.
                    checks = afterAgentsNextPass(checks);
                }
            }
            terminal.println();
        }
        if (!isChanged) {
            terminal.println(
                    offered.isEmpty() ? "There is nothing that --fix can change.\n" : "Nothing was changed.\n");
        }
        terminal.flush();
        return isSettled ? checks : afterAgentsNextPass(checks);
    }

    private Optional<Repair> next(List<Check> checks) {
        Optional<Check> next = unoffered(checks);
        next.map(Check::text).ifPresent(offered::add);
        return next.map(Check::repair).map(Supplier::get);
    }

    private Optional<Check> unoffered(List<Check> checks) {
        return checks.stream()
                .filter(check ->
                        offered.size() < MAX_REPAIRS && check.repair() != null && !offered.contains(check.text()))
                .findFirst();
    }

    private boolean confirms() {
        if (!Terminal.is(Terminal.INPUT)) {
            throw new CliException(
                    "nothing was changed, because there is no terminal to ask on; --yes makes the changes without asking");
        }
        return ConfirmationPrompt.answersYes(command.weft().input(), command.err(), "Make this change?");
    }

    /** Until then, the agent still reports what it read from the kernel before the repair. */
    private List<Check> afterAgentsNextPass(List<Check> checks) {
        if (checks.stream()
                .filter(check -> check.repair() == null)
                .noneMatch(check -> Doctor.PREFER_OWN_CHECK.stream()
                        .anyMatch(code -> code.word().equals(check.code())))) {
            return checks;
        }
        Surroundings.current().pause(2 * Reconciler.DEFAULT_POLL_MILLIS);
        return doctor.get();
    }
}

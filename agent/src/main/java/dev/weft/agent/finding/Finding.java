package dev.weft.agent.finding;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.command.Remedy;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that the user should know about. {@link Code#found} makes one.
 *
 * @param code its kind, which has the severity, the general cause and the general advice
 * @param member the one member that it is about, if any
 * @param name that member's name
 * @param observed what was seen, with names and addresses, and what follows from it in this case
 * @param guess goes on from there with what may be behind it, for as long as no cause is known
 * @param remedy what ends it
 * @param follows the {@link #key} of the finding that names its cause; null if it is a cause itself
 */
public record Finding(
        Code code,
        @Nullable NodeId member,
        @Nullable String name,

        String observed,
        String guess,
        Remedy remedy,
        @Nullable String follows) {
    /** With the remedy that all findings of its kind have. */
    public Finding(Code code, @Nullable NodeId member, @Nullable String name, String evidence) {
        this(code, member, name, evidence, "", code.remedy(), null);
    }

    /** In words, which are chosen only once its cause is known. */
    public String evidence() {
        return follows == null ? observed + guess : observed;
    }

    /**
     * The evidence and the commands in one text, for where a finding is only mentioned.
     *
     * @param here this machine's name, since the text may be read on another
     */
    public String withRemedy(String here) {
        Stream<String> steps = remedy.steps().stream()
                .map(step -> step.machine().isEmpty() ? new Remedy.Step(step.purpose(), here, step.command()) : step)
                .map(step -> step.text(true));
        return Stream.concat(Stream.of(evidence()), steps).collect(Collectors.joining(". "));
    }

    /** For a remedy that has to name a member, a range or a file. */
    public Finding mendedBy(Remedy own) {
        return new Finding(code, member, name, observed, guess, own, follows);
    }

    public Finding guessing(String words) {
        return new Finding(code, member, name, observed, words, remedy, follows);
    }

    /** Tells a cause from the other findings: its code, and after a slash its member's id if it has one. */
    public String key() {
        return code.word() + (member == null ? "" : "/" + member);
    }

    public Finding following(Finding cause) {
        return new Finding(code, member, name, observed, guess, remedy, cause.key());
    }
}

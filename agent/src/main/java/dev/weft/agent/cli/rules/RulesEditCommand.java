package dev.weft.agent.cli.rules;

import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.edit.Remarks;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.encoding.SavedText;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Edits the rules in the user's editor. */
@Command(
        name = "edit",
        description = "Change the rules in your editor, see who gains and loses access, and sign them.",
        footer = {
            "",
            "What others have signed meanwhile is merged in, and so are versions that apply at once. Clashes are marked",
            "in the text. The editor is $VISUAL or $EDITOR, or else the system's. A draft that is not signed is kept.",
            "",
            "Examples:",
            "  weft rules edit",
            "  weft rules edit --trial 5m",
            "  weft rules edit saved.rules",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesEditCommand extends SigningCommand {
    private static final List<String> USUAL_EDITORS = List.of("editor", "nano", "vi");

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Begin from a copy of this file.")
    private @Nullable String file;

    private Path draft;

    /** Stays out of the file while that is edited, because editors continue a comment on the next line. */
    private String base;

    @Override
    protected void run() {
        List<String> editor = editor();
        RulesDraftJson present = ask(own.on(Api.rulesDraft()));
        if (file == null && trial == null && present.version().contains(RulesLog.TRIAL)) {
            throw new CliException(
                    "the rules are on trial, and an edit would make them permanent: add --trial 5m, or first end the trial with '"
                            + command() + " rules keep' or '" + command() + " rules undo'");
        }
        String text =
                file != null ? RulesInput.read(this, file) : present.text().isBlank() ? examples() : present.text();
        try {
            draft = Files.createTempFile("weft-", ".rules");
            save(text, present.version());
            if (!edit(editor)) {
                throw new CliException("nothing was signed. " + keepDraft());
            } else if (dryRun) {
                err().println(keepDraft());
            } else {
                Files.delete(draft);
            }
        } catch (IOException e) {
            throw new CliException("cannot keep the draft in a temporary file: " + e.getMessage(), e);
        }
    }

    /** With the names of this machine and of another one, or a guest. */
    private String examples() {
        MembersJson all = ask(Api.members());
        Stream<String> members = all.members().stream()
                .filter(member -> member.self() || member.has(MemberStatus.ALIVE))
                .sorted(Comparator.comparing(member -> !member.self()))
                .map(MemberJson::name);
        List<String> names = Stream.concat(
                        members,
                        Stream.ofNullable(all.guests()).flatMap(List::stream).map(GuestJson::name))
                .toList();
        return Remarks.examples(names.size() > 1 ? names.get(1) : "laptop", names.isEmpty() ? "server" : names.get(0));
    }

    /** Keeps the draft, and says how to go on. */
    private String keepDraft() {
        String text;
        try {
            text = SavedText.decode(Files.readAllBytes(draft));
        } catch (IOException e) {
            return "Your draft " + draft + " cannot be read: " + e.getMessage();
        }
        if (!Remarks.namesVersion(text)) {
            save(Remarks.version(base) + "\n" + text, base);
        }
        return "To go on with your draft: " + command() + " rules edit " + own.words() + draft;
    }

    private boolean edit(List<String> editor) {
        Person person = person();
        do {
            int exitCode = ProcessRunner.attend(
                    Stream.concat(editor.stream(), Stream.of(draft.toString())).toList());
            if (exitCode != 0) {
                err().println("The editor ended with exit code " + exitCode + ".");
                return false;
            }
            try {
                String text = RulesInput.read(this, draft.toString());
                sign(text, "your draft", Remarks.namesVersion(text) ? null : base);
                return true;
            } catch (RefusedException | AgentNotRunningException | CliException e) {
                err().println(e.getMessage());
                err().flush();
            }
        } while (person != null && person.agrees("Edit again?"));
        return false;
    }

    private void save(String text, String version) {
        base = version;
        try {
            Files.writeString(draft, text);
        } catch (IOException e) {
            throw new CliException("cannot write " + draft + ": " + e.getMessage(), e);
        }
    }

    @Override
    boolean alwaysMerges() {
        return true;
    }

    @Override
    void clashed(RulesDraftJson merged) {
        save(merged.text(), merged.version());
        throw new CliException(
                "The rules have changed meanwhile. Your draft now has both changes, with <<<<<<< where they clash.");
    }

    private List<String> editor() {
        Optional<String> chosen = Stream.of("VISUAL", "EDITOR")
                .map(name -> weft().environment().getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
        if (chosen.isPresent()) {
            // These variables may hold arguments too, as in 'code --wait'.
            return List.of("env", "-S", chosen.get());
        } else if (!weft().isInteractive()) {
            throw new CliException("an editor needs a terminal; in a script, use '" + command() + " rules apply FILE'");
        }
        return USUAL_EDITORS.stream()
                .filter(ProcessRunner.local()::has)
                .findFirst()
                .map(List::of)
                .orElseThrow(() -> new CliException("no editor was found: install nano, or name one in EDITOR"));
    }
}

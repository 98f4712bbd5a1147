package dev.weft.agent.config;

import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An invalid settings file; the message names the file, the location of each error, and the correction. */
public final class ConfigException extends RuntimeException implements Remedy.Known {
    private static final long serialVersionUID = 1L;
    /** A file with more errors is probably the wrong file. */
    private static final int MAX_SHOWN = 20;

    private final transient List<SettingsFault> faults;
    private final transient Remedy remedy;

    public ConfigException(Path file, List<SettingsFault> faults) {
        this(
                message(file, faults),
                faults,
                new Remedy(faults.stream()
                        .limit(MAX_SHOWN)
                        .flatMap(fault -> Stream.ofNullable(fault.step()))
                        .toList()));
    }

    private ConfigException(String message, List<SettingsFault> faults, Remedy remedy) {
        super(message);
        this.remedy = remedy;
        this.faults = List.copyOf(faults);
    }

    @Override
    public Remedy remedy() {
        return remedy;
    }

    /** For a file other than the one that the commands change. */
    public ConfigException ofOtherFile() {
        return new ConfigException(String.valueOf(getMessage()), faults, Remedy.PERSON);
    }

    /** At least one, in file order. */
    public List<SettingsFault> faults() {
        return faults;
    }

    /** A single fault fits on one line; several get a line each. */
    private static String message(Path file, List<SettingsFault> faults) {
        if (faults.size() == 1) {
            SettingsFault fault = faults.get(0);
            return file + (fault.line() < 1 ? ": " : " ") + fault.text();
        }
        return faults.stream()
                .limit(MAX_SHOWN)
                .map(fault -> "  " + fault.text())
                .collect(Collectors.joining(
                        "\n",
                        file + " has " + faults.size() + " faults:\n",
                        faults.size() > MAX_SHOWN ? "\n  and " + (faults.size() - MAX_SHOWN) + " more" : ""));
    }
}

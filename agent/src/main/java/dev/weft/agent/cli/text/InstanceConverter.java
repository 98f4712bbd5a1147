package dev.weft.agent.cli.text;

import dev.weft.agent.daemon.AgentPaths;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Validates an instance name. */
public final class InstanceConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        try {
            AgentPaths paths = AgentPaths.ofInstance(text);
            return String.valueOf(paths.stateFolder().getFileName());
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}

package dev.weft.agent.cli.membership;

import dev.weft.agent.config.PublicEndpoint;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads HOST or HOST:PORT. */
public final class EndpointConverter implements ITypeConverter<PublicEndpoint> {
    @Override
    public PublicEndpoint convert(String text) {
        try {
            return PublicEndpoint.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}

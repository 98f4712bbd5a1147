package dev.weft.agent.cli.membership;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.encoding.SavedText;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.program.command.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads an invite token from a file, a stream or a string. */
final class TokenInput {
    static final int MAX_BYTES = 16 * 1024;

    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final TokenText TEXT = new TokenText(TokenInput::isToken);

    private TokenInput() {}

    static String fromFile(Path file) {
        try (InputStream stream = Files.newInputStream(file)) {
            return read(stream, file.toString());
        } catch (NoSuchFileException e) {
            throw new CliException("cannot read the token from " + file + ": there is no such file", e);
        } catch (IOException e) {
            throw new CliException("cannot read the token from " + file + ": " + e.getMessage(), e);
        }
    }

    static String fromStream(InputStream stream) {
        try {
            return read(stream, "standard input");
        } catch (IOException e) {
            throw new CliException("cannot read the token from standard input: " + e.getMessage(), e);
        }
    }

    private static String read(InputStream stream, String from) throws IOException {
        byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new CliException("there are more than " + MAX_BYTES + " bytes in " + from + ": that is not a token");
        }
        return in(SavedText.decode(bytes), from);
    }

    /**
     * Extracts the token from a text.
     *
     * @param from the text's source, for error messages
     * @throws CliException when there is none or more than one, with the reason
     */
    static String in(String text, String from) {
        List<String> tokens = TEXT.find(text);
        if (tokens.size() > 1) {
            throw new CliException("there are " + tokens.size() + " tokens in " + from + ": give one");
        }
        if (tokens.isEmpty()) {
            throw new CliException(
                    text.isBlank()
                            ? "there is no token in " + from + "; 'weft invite' on an admin's machine prints one"
                            : rejectionReason(text));
        }
        return tokens.get(0);
    }

    /** Whether the text contains a complete token, so that the user need not signal the end of input. */
    static boolean isWhole(String text) {
        return !TEXT.find(text).isEmpty();
    }

    private static boolean isToken(String text) {
        try {
            return InviteToken.parse(text, CRYPTO) != null;
        } catch (MalformedException e) {
            return false;
        }
    }

    private static String rejectionReason(String text) {
        try {
            InviteToken.parse(text, CRYPTO);
            return "this is not an invite token";
        } catch (MalformedException e) {
            return String.valueOf(e.getMessage());
        }
    }
}

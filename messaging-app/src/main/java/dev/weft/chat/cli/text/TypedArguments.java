package dev.weft.chat.cli.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments as they were typed. In a locale without UTF-8, such as that of a cron job, Java turns what it cannot
 * read into question marks; the kernel still has the bytes.
 */
public final class TypedArguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private TypedArguments() {}

    public static String[] of(String[] read) {
        if (List.of(read).stream().allMatch(argument -> argument.chars().allMatch(unit -> unit < 0x80))) {
            return read;
        }
        try {
            return of(read, Files.readAllBytes(COMMAND_LINE));
        } catch (IOException e) {
            return read; // no /proc: keep Java's decoding
        }
    }

    /**
     * Takes the tail of the kernel's command line, since the JVM's own arguments come first. Keeps Java's decoding if
     * the bytes are not UTF-8.
     */
    public static String[] of(String[] read, byte[] commandLine) {
        List<String> all = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < commandLine.length; end++) {
            if (commandLine[end] == 0) {
                try {
                    all.add(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(commandLine, start, end - start))
                            .toString());
                } catch (CharacterCodingException e) {
                    return read;
                }
                start = end + 1;
            }
        }
        return all.size() < read.length
                ? read
                : all.subList(all.size() - read.length, all.size()).toArray(String[]::new);
    }
}

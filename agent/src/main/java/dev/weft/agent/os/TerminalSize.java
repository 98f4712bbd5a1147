package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** The size of a terminal, in characters. */
public record TerminalSize(int columns, int lines) {
    private static final int STANDARD_OUTPUT = 1;
    private static final NativeLong TIOCGWINSZ = new NativeLong(0x5413);
    /** {@code struct winsize}: lines, columns, and both dimensions in pixels; 16 bits each. */
    private static final int BYTES = 8;

    /** The current size of standard output; empty if it is not a terminal or reports no size. */
    public static Optional<TerminalSize> now() {
        byte[] answer = new byte[BYTES];
        try {
            if (LibC.ioctl(STANDARD_OUTPUT, TIOCGWINSZ, answer) != 0) {
                return Optional.empty();
            }
        } catch (LinkageError e) {
            // JNA has nowhere to unpack its library; treat the size as unknown.
            return Optional.empty();
        }
        ByteBuffer fields = ByteBuffer.wrap(answer).order(ByteOrder.nativeOrder());
        TerminalSize size =
                new TerminalSize(Short.toUnsignedInt(fields.getShort(2)), Short.toUnsignedInt(fields.getShort(0)));
        return size.columns > 0 && size.lines > 0 ? Optional.of(size) : Optional.empty();
    }
}

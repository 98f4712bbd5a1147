package dev.weft.agent.routing;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws a QR code, for the page or for a terminal. */
public final class QrCode {
    /** Scanners need a light border of this many modules. */
    private static final int BORDER = 4;

    /** Black on white, whatever the terminal's colours: not every scanner reads an inverted code. */
    private static final String COLOURS = "\u001b[30;107m";

    private static final String RESET = "\u001b[0m";

    /** By two bits: the upper module, then the lower one. */
    private static final String BLOCKS = " ▄▀█";

    private QrCode() {}

    /** The rows with their border, in which {@code 1} is dark and {@code 0} light; empty if the text is too long. */
    public static Optional<List<String>> rows(String text) {
        ByteMatrix code;
        try {
            code = Encoder.encode(text, ErrorCorrectionLevel.L).getMatrix();
        } catch (WriterException e) {
            return Optional.empty();
        }
        List<String> rows = new ArrayList<>();
        for (int y = -BORDER; y < code.getHeight() + BORDER; y++) {
            StringBuilder row = new StringBuilder();
            for (int x = -BORDER; x < code.getWidth() + BORDER; x++) {
                row.append(x >= 0 && y >= 0 && x < code.getWidth() && y < code.getHeight() ? code.get(x, y) : 0);
            }
            rows.add(row.toString());
        }
        return Optional.of(rows);
    }

    /**
     * In block characters, two rows to a line. A text that is too long, by very many public routes, is left to be
     * copied.
     */
    public static String forTerminal(String text) {
        return rows(text).map(QrCode::blocks).orElse(text);
    }

    private static String blocks(List<String> rows) {
        StringBuilder lines = new StringBuilder();
        for (int y = 0; y < rows.size(); y += 2) {
            lines.append(COLOURS);
            for (int x = 0; x < rows.size(); x++) {
                lines.append(BLOCKS.charAt(2 * module(rows, x, y) + module(rows, x, y + 1)));
            }
            lines.append(RESET).append('\n');
        }
        return lines.toString();
    }

    private static int module(List<String> rows, int x, int y) {
        return y < rows.size() ? rows.get(y).charAt(x) - '0' : 0;
    }
}

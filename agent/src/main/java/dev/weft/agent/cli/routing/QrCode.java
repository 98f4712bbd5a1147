package dev.weft.agent.cli.routing;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;

/** Draws a QR code with block characters, two rows to a line. */
final class QrCode {
    /** Scanners need a light border of this many modules. */
    private static final int BORDER = 4;

    /** Black on white, whatever the terminal's colours: not every scanner reads an inverted code. */
    private static final String COLOURS = "\u001b[30;107m";

    private static final String RESET = "\u001b[0m";

    /** By two bits: the upper module, then the lower one. */
    private static final String BLOCKS = " ▄▀█";

    private QrCode() {}

    static String forTerminal(String text) {
        ByteMatrix code;
        try {
            code = Encoder.encode(text, ErrorCorrectionLevel.L).getMatrix();
        } catch (WriterException e) {
            // Very many public routes; the text can still be copied.
            return text;
        }
        StringBuilder lines = new StringBuilder();
        for (int y = -BORDER; y < code.getHeight() + BORDER; y += 2) {
            lines.append(COLOURS);
            for (int x = -BORDER; x < code.getWidth() + BORDER; x++) {
                lines.append(BLOCKS.charAt(2 * module(code, x, y) + module(code, x, y + 1)));
            }
            lines.append(RESET).append('\n');
        }
        return lines.toString();
    }

    private static int module(ByteMatrix code, int x, int y) {
        return x >= 0 && y >= 0 && x < code.getWidth() && y < code.getHeight() ? code.get(x, y) : 0;
    }
}

package dev.weft.program.client;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;

/** The body of an HTTP response as it arrives, without any transfer coding. Closing it closes the connection. */
public final class ReplyStream extends InputStream {
    private static final int MAX_LINE_BYTES = 8 * 1024;
    private static final int MAX_HEADERS = 100;
    private static final int BUFFER_BYTES = 16 * 1024;
    private static final String LENGTH_HEADER = "content-length:";
    private static final String INVALID = "not a valid HTTP response";
    private static final String CUT_OFF = "the response was cut off";

    private final InputStream in;
    private final int status;
    private final byte[] oneByte = new byte[1];
    private boolean hasMoreChunks;
    /** The size of the body or of the current chunk; negative if the body ends with the connection. */
    private int size = -1;
    /** How much of that has been read. */
    private int position;

    /** Reads the status line and the headers. */
    ReplyStream(InputStream connection) throws IOException {
        in = new BufferedInputStream(connection, BUFFER_BYTES);
        String statusLine = line(INVALID);
        if (!statusLine.startsWith("HTTP/1.") || statusLine.length() < 12) {
            throw new IOException(INVALID);
        }
        status = number(statusLine.substring(9, 12), 10);
        readHeaders();
    }

    public int status() {
        return status;
    }

    private void readHeaders() throws IOException {
        for (int count = 0; count <= MAX_HEADERS; count++) {
            String header = line(INVALID).toLowerCase(Locale.ROOT);
            if (header.isEmpty()) {
                size = hasMoreChunks ? 0 : size;
                return;
            } else if (header.equals("transfer-encoding: chunked")) {
                hasMoreChunks = true;
            } else if (header.startsWith(LENGTH_HEADER)) {
                size = number(header.substring(LENGTH_HEADER.length()), 10);
            }
        }
        throw new IOException(INVALID);
    }

    @Override
    public int read() throws IOException {
        return read(oneByte, 0, 1) < 0 ? -1 : oneByte[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (size < 0) {
            return in.read(bytes, offset, length);
        }
        if (position == size && hasMoreChunks) {
            beginChunk();
        }
        if (position == size) {
            return -1;
        }
        int count = in.read(bytes, offset, Math.min(length, size - position));
        if (count < 0) {
            throw new IOException(hasMoreChunks ? CUT_OFF : CUT_OFF + " after " + position + " of " + size + " bytes");
        }
        position += count;
        return count;
    }

    private void beginChunk() throws IOException {
        // The line break after a chunk is read only here, because it may not be sent before the next event is.
        if (size > 0 && !line(CUT_OFF).isEmpty()) {
            throw new IOException(INVALID);
        }
        size = number(line(CUT_OFF), 16);
        position = 0;
        hasMoreChunks = size > 0;
    }

    private String line(String problemAtEnd) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.length() == MAX_LINE_BYTES) {
                throw new IOException(next < 0 ? problemAtEnd : INVALID);
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private static int number(String text, int radix) throws IOException {
        try {
            int number = Integer.parseInt(text.strip(), radix);
            if (number < 0) {
                throw new IOException(INVALID);
            }
            return number;
        } catch (NumberFormatException e) {
            throw new IOException(INVALID, e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

package dev.weft.agent.tcp;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The start line and the headers of an HTTP/1.1 request or response. */
record HttpHead(List<String> lines) {
    static final int MAX_BYTES = 8_192;

    static HttpHead of(String... lines) {
        return new HttpHead(List.of(lines));
    }

    /** Reads up to the empty line and not a byte further, since another protocol follows. */
    static HttpHead read(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf("\r\n\r\n", text.length() - 4) < 0) {
            if (text.length() == MAX_BYTES) {
                throw new ProtocolException("the HTTP headers are longer than " + MAX_BYTES + " bytes");
            }
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            text.append((char) next);
        }
        return new HttpHead(List.of(text.substring(0, text.length() - 4).split("\r\n", -1)));
    }

    void write(OutputStream out) throws IOException {
        out.write((String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    /** The value of the first header with this name; empty if there is none. */
    String header(String name) {
        return lines.stream()
                .skip(1)
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** The status of a response. Its reason phrase is a stranger's text, and is never shown. */
    int status() throws ProtocolException {
        String line = lines.get(0);
        if (!line.matches("(?s)HTTP/1\\.[01] [0-9]{3}( .*)?")) {
            throw new ProtocolException("the answer is not HTTP");
        }
        return Integer.parseInt(line.substring(9, 12));
    }
}

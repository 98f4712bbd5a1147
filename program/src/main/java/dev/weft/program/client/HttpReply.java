package dev.weft.program.client;

import java.io.IOException;
import java.io.InputStream;

/**
 * A complete HTTP response.
 *
 * @param status the HTTP status
 * @param body without any transfer coding
 */
public record HttpReply(int status, byte[] body) {
    /** The member list of a 10,000-node mesh takes about 8 MB. */
    static final int MAX_BODY_BYTES = 32 * 1024 * 1024;

    /** Reads one response to its end. */
    public static HttpReply read(InputStream connection) throws IOException {
        ReplyStream reply = new ReplyStream(connection);
        byte[] body = reply.readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new IOException("the answer is larger than " + MAX_BODY_BYTES + " bytes");
        }
        return new HttpReply(reply.status(), body);
    }
}

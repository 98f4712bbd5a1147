package dev.weft.bench.load;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Posts messages over one persistent connection. The JDK's client uses half as much CPU per request as the chat itself,
 * and the bench shares the processors with the chats.
 */
final class Poster implements AutoCloseable {
    private static final int MAX_ANSWER_BYTES = 64 * 1024;
    private static final String LENGTH = "\r\nContent-Length: ";
    private static final String END_OF_HEAD = "\r\n\r\n";

    private final Socket socket;
    private final String head;
    private final byte[] answer = new byte[MAX_ANSWER_BYTES];

    Poster(URI url, String token, int limitMillis) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), url.getPort());
        socket.setSoTimeout(limitMillis);
        socket.setTcpNoDelay(true);
        head = "POST /v1/messages HTTP/1.1\r\nHost: " + url.getAuthority() + "\r\nAuthorization: Bearer " + token
                + "\r\nX-Weft-Chat: 1\r\nContent-Type: application/json" + LENGTH;
    }

    /** Posts ASCII texts in one request, and returns when the chat says that they are stored. */
    void send(List<String> texts) throws IOException {
        String json = texts.size() == 1
                ? "{\"text\":\"" + texts.get(0) + "\"}"
                : "{\"texts\":[\"" + String.join("\",\"", texts) + "\"]}";
        socket.getOutputStream()
                .write((head + json.length() + END_OF_HEAD + json).getBytes(StandardCharsets.ISO_8859_1));
        String read = "";
        while (!isWhole(read)) {
            int count = socket.getInputStream().read(answer, read.length(), answer.length - read.length());
            if (count <= 0) {
                throw new IOException("the chat's answer is cut off or too long: " + read);
            }
            read = new String(answer, 0, read.length() + count, StandardCharsets.ISO_8859_1);
        }
        if (!read.startsWith("HTTP/1.1 201 ")) {
            throw new IOException("the chat answers " + read);
        }
    }

    private static boolean isWhole(String read) throws IOException {
        int end = read.indexOf(END_OF_HEAD);
        if (end < 0) {
            return false;
        }
        int field = read.lastIndexOf(LENGTH, end);
        if (field < 0) {
            throw new IOException("the chat's answer has no length: " + read);
        }
        int digits = field + LENGTH.length();
        return read.length() - end - END_OF_HEAD.length()
                >= Integer.parseInt(read.substring(digits, read.indexOf('\r', digits)));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

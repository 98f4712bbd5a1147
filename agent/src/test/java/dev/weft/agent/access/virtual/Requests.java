package dev.weft.agent.access.virtual;

import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.console.SessionMark;
import dev.weft.program.client.HttpReply;
import dev.weft.program.client.SocketExchange;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands at both ends of a command's requests: for {@link SocketExchange}, and for the console's {@link AccessCheck}.
 */
public final class Requests {
    /** Whether the agent of the command that runs is dead by now. */
    static volatile BooleanSupplier isKilled = () -> false;

    /** No port opens on a modelled kernel, so the session in which requests come is taken as proven. */
    static volatile @Nullable SessionMark session;

    private Requests() {}

    public static byte[] request(String method, String path, byte[] json, String... headers) {
        return SocketExchange.request(method, path, json, headers);
    }

    public static HttpReply run(Path socket, byte[] request, Duration timeout) throws IOException {
        requireAlive();
        HttpReply reply = SocketExchange.run(socket, request, timeout);
        requireAlive();
        return reply;
    }

    private static void requireAlive() throws IOException {
        if (isKilled.getAsBoolean()) {
            throw new IOException("Connection reset");
        }
    }

    public static void check(Context context, AccessCheck.Sessions sessions) {
        AccessCheck.check(context, sessions);
        SessionMark mark = session;
        if (mark != null) {
            mark.putOn(context);
        }
    }

    public static boolean isOnSocket(Context context) {
        return AccessCheck.isOnSocket(context);
    }

    public static boolean isFromDevice(Context context) {
        return AccessCheck.isFromDevice(context);
    }
}

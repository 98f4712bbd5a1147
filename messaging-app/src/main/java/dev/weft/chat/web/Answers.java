package dev.weft.chat.web;

import dev.weft.chat.ChatException;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.program.http.Problem;
import dev.weft.program.json.Json;
import io.javalin.http.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.node.ObjectNode;

/** Waits for results from the owner thread, and turns its refusals into HTTP problems. */
final class Answers {
    private static final long ANSWER_SECONDS = 15;

    private Answers() {}

    /** Waits for the result and sends it as an uncacheable response. */
    static void give(Context context, int status, CompletableFuture<ObjectNode> answer) {
        byte[] body = Json.bytes(await(answer));
        context.status(status)
                .contentType("application/json")
                .header("Cache-Control", "no-store")
                .result(body);
    }

    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw problem(e.getCause());
        } catch (TimeoutException e) {
            throw new Problem(504, "the chat did not answer within " + ANSWER_SECONDS + " s: see its log");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Problem(503, "the chat is shutting down");
        }
    }

    private static RuntimeException problem(@Nullable Throwable cause) {
        return switch (cause) {
            case Problem problem -> problem;
            case JsonNodeException wrongType -> wrongType;
            case ChatRefusedException refused -> new Problem(status(refused), String.valueOf(refused.getMessage()));
            case ChatException unable -> new Problem(503, String.valueOf(unable.getMessage()));
            case null, default -> new IllegalStateException("the chat failed", cause);
        };
    }

    private static int status(ChatRefusedException refused) {
        return switch (refused.reason()) {
            case EMPTY, MISDIRECTED -> 400;
            case TOO_LONG -> 413;
            case UNKNOWN_RECEIVER -> 404;
            case RECEIVER_GONE, NO_MEMBER, CONFLICT -> 409;
            case STARTING, QUEUE_FULL -> 503;
        };
    }
}

package dev.weft.program.http;

import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends the error responses for failed requests. */
public final class ProblemAnswers {
    private ProblemAnswers() {}

    /** Registers handlers for requests that a route rejects or that match no route. */
    public static void register(RoutesConfig routes) {
        routes.exception(Problem.class, (problem, context) -> answer(context, problem.json()));
        routes.exception(HttpResponseException.class, ProblemAnswers::refused);
    }

    public static void answer(Context context, ProblemJson problem) {
        // Replaces any response that the handler had started.
        context.status(problem.status()).contentType(ProblemJson.MEDIA_TYPE).result(Json.bytes(problem));
    }

    private static void refused(HttpResponseException e, Context context) {
        int status = e.getStatus();
        String methods = e.getDetails().get("availableMethods");
        if (status == 405 && methods != null) {
            String allowed = Stream.of(methods.split(", *")).sorted().distinct().collect(Collectors.joining(", "));
            context.header("Allow", allowed);
            answer(context, ProblemJson.of(405, context.path() + " takes " + allowed + ", not " + context.method()));
            return;
        }
        String detail = status == 404
                ? "there is nothing at " + context.method() + " " + context.path()
                : String.valueOf(e.getMessage());
        answer(context, ProblemJson.of(status, detail));
    }
}

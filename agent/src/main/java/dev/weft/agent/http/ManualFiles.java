package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.program.http.PageFiles;
import dev.weft.program.http.Problem;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the manual that is installed with this program, and serves it. */
public final class ManualFiles {
    /** The launcher sets it to the folder {@code manual} beside the jar. */
    static final String PROPERTY = "weft.manual";

    /**
     * The manual shares its origin with an admin's session, so it too runs only its own files, and may not send
     * requests. Unlike the page, its search submits a form and builds markup.
     */
    static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
            + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private static final String FIRST_PAGE = "index.html";
    private static final int MAX_FILE_BYTES = 2 * 1024 * 1024;

    /** No part begins with a dot, so none leads upwards. */
    private static final Pattern NAME = Pattern.compile("(\\w[\\w.-]{0,100}/){0,4}\\w[\\w.-]{0,100}");

    /** The other files are examples, which are shown as text. */
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png");

    private ManualFiles() {}

    /** Where a reader begins; empty if no manual is installed, as in the source tree. */
    public static Optional<Path> firstPage() {
        return folder().map(folder -> folder.resolve(FIRST_PAGE));
    }

    private static Optional<Path> folder() {
        String folder = System.getProperty(PROPERTY);
        try {
            return folder == null
                    ? Optional.empty()
                    : Optional.of(Path.of(folder).toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static void register(RoutesConfig routes) {
        Answers.read(routes, "/manual", context -> context.redirect("/manual/" + FIRST_PAGE));
        Answers.read(routes, "/manual/<file>", ManualFiles::serve);
    }

    /** A browser gets text, because a person has followed a link. */
    private static void missing(Context context, String text) throws IOException {
        if (!String.valueOf(context.header("Accept")).contains("text/html")) {
            throw new Problem(404, text);
        }
        Answers.write(context, 404, Answers.TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void serve(Context context) throws IOException {
        Path folder = folder().orElse(null);
        if (folder == null) {
            missing(
                    context,
                    "no manual is installed beside this program; in the source tree, './run manual' writes it from the folder docs");
            return;
        }
        String name = context.pathParam("file");
        Path file = NAME.matcher(name).matches() ? folder.resolve(name) : folder;
        if (!Files.isRegularFile(file) || !file.toRealPath().startsWith(folder) || Files.size(file) > MAX_FILE_BYTES) {
            missing(context, "the manual has no such file; it begins at /manual");
            return;
        }
        PageFiles.confine(context, POLICY);
        String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), Answers.TEXT);
        Answers.write(context, 200, type, Files.readAllBytes(file));
    }
}

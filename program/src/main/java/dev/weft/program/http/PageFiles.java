package dev.weft.program.http;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serves a web page from resources: {@code index.html} and an {@code assets} folder. Files are read on each request and
 * never cached.
 *
 * @param home the class that resource paths are relative to
 * @param folder the page's folder, with a trailing slash; empty if the files are next to {@code home}
 * @param assets the names of all files in {@code assets}
 * @param model another page whose assets this one also uses; null if there is none
 */
public record PageFiles(
        Class<?> home,
        String folder,
        List<String> assets,
        @Nullable PageFiles model) {
    /**
     * The page may run only its own files, may connect only to the program that served it, and cannot be framed. The
     * browser also refuses to parse strings as markup.
     */
    public static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");
    private static final int ETAG_BYTES = 12;

    /** Assets shared by all programs' pages, stored next to this class. */
    public static final List<String> SHARED_ASSETS =
            List.of("base.css", "clipboard.js", "copy.js", "dom.js", "session.js", "time.js");

    public PageFiles {
        assets = List.copyOf(assets);
    }

    /** A page that uses no other page's assets. */
    public PageFiles(Class<?> home, String folder, List<String> assets) {
        this(home, folder, assets, null);
    }

    /** Serves {@code index.html}. */
    public void index(Context context) throws IOException {
        answer(context, "index.html", read(home, folder + "index.html"));
    }

    /** Serves the asset given by the path parameter {@code name}. */
    public void asset(Context context) throws IOException {
        String name = context.pathParam("name");
        if (SHARED_ASSETS.contains(name)) {
            answer(context, name, read(PageFiles.class, "assets/" + name));
        } else if (assets.contains(name)) {
            answer(context, name, read(home, folder + "assets/" + name));
        } else if (model != null) {
            model.asset(context);
        } else {
            throw new NotFoundResponse("the page has no such file");
        }
    }

    /** Sets the headers that keep a page to its content security policy, and other sites away from it. */
    public static void confine(Context context, String policy) {
        context.header("Content-Security-Policy", policy)
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .header("Cross-Origin-Opener-Policy", "same-origin")
                .header("Cross-Origin-Resource-Policy", "same-origin")
                // Revalidate every time, so that the page's version matches the program's.
                .header("Cache-Control", "no-cache");
    }

    private static void answer(Context context, String name, byte[] bytes) {
        String etag = etag(bytes);
        confine(context, CONTENT_SECURITY_POLICY);
        context.header("ETag", etag);
        if (etag.equals(context.header("If-None-Match"))) {
            context.status(304);
            return;
        }
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new IllegalStateException("no content type is known for " + name);
        }
        context.contentType(type).result(bytes);
    }

    private static byte[] read(Class<?> home, String name) throws IOException {
        try (InputStream in = home.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("this program lacks its file " + name + ": the build is incomplete");
            }
            return in.readAllBytes();
        }
    }

    private static String etag(byte[] bytes) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(bytes);
            return '"' + HexFormat.of().formatHex(hash, 0, ETAG_BYTES) + '"';
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}

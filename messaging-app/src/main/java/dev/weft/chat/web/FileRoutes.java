package dev.weft.chat.web;

import dev.weft.chat.ChatDaemon;
import dev.weft.chat.conversation.FileId;
import dev.weft.chat.files.FileFolder;
import dev.weft.chat.files.PictureType;
import dev.weft.chat.text.FileLink;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.program.http.Problem;
import dev.weft.program.http.TokenAccess;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import tools.jackson.databind.node.ObjectNode;

/** Routes for uploading and downloading files. Files are streamed, never held in memory whole. */
final class FileRoutes {
    private static final int DISK_FULL = 507;

    private final ChatDaemon daemon;
    private final String token;

    FileRoutes(ChatDaemon daemon, String token) {
        this.daemon = daemon;
        this.token = token;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/files", this::take);
        routes.post("/v1/files/{hash}", this::want);
        routes.post("/v1/files/{hash}/remove", this::remove);
        routes.get("/v1/files/{hash}", context -> give(context, id(context)));
        // Browsers send no token for images and downloads, so the URL contains a key derived from the token.
        routes.get("/files/{key}/{hash}/{name}", context -> {
            FileId file = id(context);
            if (!TokenAccess.isSame(key(file), context.pathParam("key"))) {
                throw new Problem(404, "there is no such file");
            }
            give(context, file);
        });
    }

    private String key(FileId file) {
        byte[] hash = Hashes.sha256((token + "/" + file.hex()).getBytes(StandardCharsets.US_ASCII));
        return HexFormat.of().formatHex(hash);
    }

    private static FileId id(Context context) {
        try {
            return new FileId(context.pathParam("hash"));
        } catch (IllegalArgumentException e) {
            throw new Problem(400, String.valueOf(e.getMessage()));
        }
    }

    private void take(Context context) {
        String name = FileLink.nameOf(String.valueOf(context.queryParam("name")));
        long announced = Math.max(0, context.contentLength());
        String refusal = Answers.await(daemon.ask(chat -> chat.core().files().refusal(announced)));
        if (!refusal.isEmpty()) {
            throw new Problem(DISK_FULL, refusal);
        }
        FileFolder.Found taken;
        try {
            taken = daemon.files().take(context.req().getInputStream());
        } catch (IOException e) {
            throw new Problem(DISK_FULL, "the file could not be stored: " + e.getMessage());
        }
        ObjectNode answer = Answers.await(daemon.ask(chat -> {
            chat.core().files().added(taken.file(), taken.bytes(), chat.now());
            FileLink link = new FileLink(name, taken.file().hex(), taken.bytes());
            return Json.object()
                    .put("hash", link.hash())
                    .put("name", name)
                    .put("size", link.size())
                    .put("link", link.toString());
        }));
        context.status(201).contentType("application/json").result(Json.bytes(answer));
    }

    private void want(Context context) {
        FileId file = id(context);
        String refusal = Answers.await(daemon.ask(chat -> chat.core().files().want(file, chat.now())));
        if (!refusal.isEmpty()) {
            throw new Problem(409, refusal);
        }
        context.status(202).contentType("application/json").result("{}");
    }

    private void remove(Context context) {
        FileId file = id(context);
        boolean isRemoved = Answers.await(daemon.ask(chat -> chat.core().files().forget(file)));
        context.contentType("application/json").result(Json.bytes(Json.object().put("removed", isRemoved)));
    }

    private void give(Context context, FileId file) throws IOException {
        Path path = daemon.files().path(file);
        if (Files.notExists(path)) {
            throw new Problem(404, "this file is not here, or is still incomplete");
        }
        try (InputStream in = Files.newInputStream(path)) {
            String picture = PictureType.of(path);
            context.header("X-Content-Type-Options", "nosniff")
                    .header("Content-Security-Policy", "default-src 'none'; sandbox")
                    .header("Cross-Origin-Resource-Policy", "same-origin")
                    .header("Cache-Control", "private, max-age=86400, immutable")
                    .header("Content-Disposition", picture.isEmpty() ? "attachment" : "inline")
                    .contentType(picture.isEmpty() ? "application/octet-stream" : picture);
            context.res().setContentLengthLong(Files.size(path));
            if (!context.method().name().equals("HEAD")) {
                in.transferTo(context.res().getOutputStream());
            }
        }
    }
}

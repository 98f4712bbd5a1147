package dev.weft.controlplane.coordinator.service;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.weft.controlplane.coordinator.protocol.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/** The HTTPS port. Reads requests within size and time limits and passes them to the core. */
final class HttpsPort implements AutoCloseable {
    private static final int THREADS = 16;
    private static final int MAX_WAITING = 2_000;
    private static final int BACKLOG = 1_024;
    private static final long ANSWER_SECONDS = 20;
    private static final String BEARER = "Bearer ";

    private final HttpsServer server;
    private final ThreadPoolExecutor threads;
    private final ServiceLoop loop;
    private final Routes routes;

    private HttpsPort(HttpsServer server, ServiceLoop loop, Routes routes) {
        this.server = server;
        this.loop = loop;
        this.routes = routes;
        this.threads =
                new ThreadPoolExecutor(THREADS, THREADS, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING));
        threads.allowCoreThreadTimeOut(true);
    }

    static HttpsPort open(InetSocketAddress listen, SSLContext tls, ServiceLoop loop, Routes routes) {
        limitTimes();
        try {
            HttpsServer server = HttpsServer.create(listen, BACKLOG);
            server.setHttpsConfigurator(new HttpsConfigurator(tls));
            HttpsPort port = new HttpsPort(server, loop, routes);
            server.createContext("/", port::handle);
            server.setExecutor(port.threads);
            server.start();
            return port;
        } catch (IOException e) {
            throw CoordinatorService.cannotListen("TCP", listen, e);
        }
    }

    /** System properties are the only way to make the JDK's server drop slow clients. */
    private static void limitTimes() {
        for (String[] each : new String[][] {
            {"sun.net.httpserver.maxReqTime", "10"},
            {"sun.net.httpserver.maxRspTime", "60"},
            {"sun.net.httpserver.idleInterval", "10"},
            {"sun.net.httpserver.maxReqHeaders", "50"},
            {"jdk.httpserver.maxConnections", "4000"}
        }) {
            if (System.getProperty(each[0]) == null) {
                System.setProperty(each[0], each[1]);
            }
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
            byte[] body = reply.body().get();
            exchange.getResponseHeaders().set("Content-Type", reply.contentType());
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            boolean isHead = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(reply.status(), isHead ? -1 : body.length);
            if (!isHead) {
                try (OutputStream out = exchange.getResponseBody()) {
                    out.write(body);
                }
            }
        }
    }

    private Reply reply(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(Request.MAX_BODY_BYTES + 1);
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        String query = exchange.getRequestURI().getQuery();
        Request request = new Request(
                exchange.getRequestMethod().equals("HEAD") ? "GET" : exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                query == null ? "" : query,
                authorization != null && authorization.startsWith(BEARER)
                        ? authorization.substring(BEARER.length()).strip()
                        : "",
                body);
        try {
            return loop.ask(now -> routes.answer(request, now)).get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return Reply.problem(Reason.FAILED, "the coordinator is overloaded or stopping: try again later", 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.problem(Reason.FAILED, "the coordinator is stopping", 0);
        }
    }

    InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

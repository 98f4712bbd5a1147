package dev.weft.agent.http;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;

/**
 * A reverse proxy's question about a caller, without the query and the headers that it has copied from that caller.
 * Those would make it look like a cross-site request or a WebSocket handshake.
 *
 * <p>A web page gains nothing from this: it cannot send {@link #ADDRESS} or {@link #FORWARDED} to another origin, and
 * {@code Host} is still checked against DNS rebinding.
 */
final class ProxyRequest extends Request.Wrapper {
    static final String PATH = "/v1/auth";
    static final String ADDRESS = "X-Weft-Address";
    static final String FORWARDED = "X-Forwarded-For";

    private final HttpFields.Mutable headers = HttpFields.build();

    private ProxyRequest(Request request) {
        super(request);
        request.getHeaders().stream()
                .filter(header -> header.is(ADDRESS) || header.is(FORWARDED) || header.is("Host"))
                .forEach(headers::add);
    }

    /** Returns any other request as it is. */
    static Request strip(Request request) {
        return (request.getHttpURI().getCanonicalPath() + "/").startsWith(PATH + "/")
                        && (request.getHeaders().contains(ADDRESS)
                                || request.getHeaders().contains(FORWARDED))
                ? new ProxyRequest(request)
                : request;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
    }

    @Override
    public HttpURI getHttpURI() {
        return HttpURI.build(super.getHttpURI()).query(null).asImmutable();
    }
}

package dev.praetor.agent.http;

import dev.praetor.base.Bytes;
import dev.praetor.model.filter.FilterSize;
import dev.praetor.model.wire.DecodeBudget;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The request passed to a handler.
 *
 * @param stream the body if it is streamed to the handler, otherwise null
 * @param reserve reserves memory for the decoded body, or throws {@link dev.praetor.base.memory.MemoryLimitException}
 */
record HttpRequest(
        RequestHead head,
        Route route,
        QueryString parameters,
        byte[] body,
        long bodyLength,
        InetSocketAddress remoteAddress,
        @Nullable BodyInput stream,
        LongConsumer reserve)
        implements Request {
    private static final int MAX_INLINE_BYTES = 16 * 1024;

    /** The copies of the path and query in memory: the raw one, the decoded one, the RPC request and a watch's key. */
    private static final int TARGET_COPIES = 4;

    /** The estimated size of a query parameter without its text, in bytes. */
    private static final int PARAMETER_BYTES = 192;

    HttpRequest(
            RequestHead head,
            Route route,
            QueryString parameters,
            byte[] body,
            long bodyLength,
            InetSocketAddress remoteAddress) {
        this(head, route, parameters, body, bodyLength, remoteAddress, null, _ -> {});
    }

    @Override
    public DecodeBudget decodeBudget() {
        return DecodeBudget.forRequest(reserve);
    }

    /** Returns this request in the default consistency mode, which the leader serves. */
    HttpRequest forLeader() {
        QueryString query = parameters.without("stale").without("max_stale").withFlag("leader");
        return new HttpRequest(head, route, query, body, bodyLength, remoteAddress, stream, reserve);
    }

    /** Returns this blocking query as a read that responds at once. */
    HttpRequest withoutWaiting() {
        QueryString query = parameters.without("index").without("hash");
        return new HttpRequest(head, route, query, body, bodyLength, remoteAddress, stream, reserve);
    }

    /** The estimated size of the request line, headers and parameters, in bytes. */
    long headSize() {
        RequestTarget target = head.target();
        return head.headers().size()
                + (long) TARGET_COPIES
                        * (target.escapedPath().length() + target.query().length())
                + (long) PARAMETER_BYTES * parameters.count()
                + FilterSize.of(parameters.text("filter"));
    }

    @Override
    public InputStream bodyStream() {
        return stream == null ? Request.super.bodyStream() : stream;
    }

    @Override
    public String method() {
        return head.method();
    }

    @Override
    public String path() {
        return head.target().pathText();
    }

    @Override
    public Bytes argument() {
        byte[] path = head.target().path();
        return route.isPrefix() ? Bytes.copyOf(path, route.pattern().length(), path.length) : Bytes.EMPTY;
    }

    @Override
    public String argumentText() {
        return argument().utf8();
    }

    @Override
    public @Nullable String header(String name) {
        return head.headers().first(name);
    }

    /** Whether parsing the request, or filtering or sorting its result, may take too long for an event loop. */
    boolean isSlow() {
        RequestTarget target = head.target();
        return route.isSlow()
                || body.length + target.escapedPath().length() + target.query().length() > MAX_INLINE_BYTES
                || parameters.has("filter")
                || parameters.has("near");
    }

    /** Whether the request may be a blocking query, whose response is useless once the client has closed its side. */
    boolean mayBlock() {
        return parameters.has("index") || parameters.has("hash") || parameters.has("wait");
    }

    /**
     * Whether the request asks to wait for a change. {@code wait} alone does not, and Go's client can add it to every
     * request, including heartbeats.
     */
    boolean isBlockingQuery() {
        String index = parameters.text("index");
        return head.method().equals("GET")
                && ((!index.isEmpty() && !index.equals("0"))
                        || !parameters.text("hash").isEmpty());
    }
}

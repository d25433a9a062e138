package dev.praetor.agent.http;

import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.Encodings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A handler's response, before the server adds its headers (Vary, default ACL policy, configured headers), indentation
 * and gzip. JSON bodies must be compact; the server indents them on request.
 *
 * @param contentType {@code null} for none
 * @param headers additional headers, in order
 * @param body may be shared between responses and must not be modified
 * @param stream streams the body instead of {@code body}; {@code null} if the response is not streamed
 */
public record Response(
        int status,
        @Nullable String contentType,
        List<Header> headers,
        Body body,
        @Nullable Streaming stream) {
    public static final String JSON = "application/json";
    public static final String TEXT = "text/plain; charset=utf-8";

    /** A response header. The name is written exactly as given. */
    public record Header(String name, String value) {}

    public Response(int status, @Nullable String contentType, List<Header> headers, Body body) {
        this(status, contentType, headers, body, null);
    }

    public Response(int status, @Nullable String contentType, List<Header> headers, byte[] body) {
        this(status, contentType, headers, Body.of(body));
    }

    public static Response json(byte[] body) {
        return new Response(200, JSON, List.of(), Body.of(body));
    }

    /** Returns a JSON response whose bytes are shared by all clients that get the same result. */
    public static Response json(Encodings encodings, Object key, Consumer<JsonWriter> writer) {
        return new Response(200, JSON, List.of(), Body.json(encodings, key, writer));
    }

    /** Returns the ID of a written object as {@code {"ID":"…"}}. */
    public static Response id(String id) {
        JsonWriter out = new JsonWriter(64);
        out.beginObject();
        out.key("ID");
        out.string(id);
        out.endObject();
        return json(out.toByteArray());
    }

    /** Returns an empty 200 response. As in Consul, its content type is JSON. */
    public static Response empty() {
        return new Response(200, JSON, List.of(), Body.EMPTY);
    }

    /** Returns a plain text response. */
    public static Response text(int status, String text) {
        return new Response(status, TEXT, List.of(), Body.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns a 200 response with a streamed body, which is neither indented nor compressed. */
    public static Response streaming(Streaming stream) {
        return new Response(200, null, List.of(), Body.EMPTY, stream);
    }

    public Response with(String name, String value) {
        return with(List.of(new Header(name, value)));
    }

    public Response with(List<Header> extra) {
        if (headers.isEmpty()) {
            return new Response(status, contentType, extra, body, stream);
        }
        List<Header> combined = new ArrayList<>(headers);
        combined.addAll(extra);
        return new Response(status, contentType, List.copyOf(combined), body, stream);
    }
}

package dev.praetor.agent.audit;

import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.TokenSummary;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;

/** Encodes audit events in Consul Enterprise's format. Thread-safe. */
final class AuditFormat {

    private static final int FIXED_BYTES = 320;

    private record Timestamp(long millis, String text) {}

    /** Formatting a time costs as much as the rest of a line, and busy agents repeat each millisecond many times. */
    private volatile Timestamp latest = new Timestamp(Long.MIN_VALUE, "");

    /** The encoded objects that the two events of a request share. */
    record Subject(byte[] auth, byte[] request) {}

    static Subject subject(TokenSummary token, RequestSummary request) {
        return new Subject(auth(token), request(request));
    }

    private static byte[] auth(TokenSummary token) {
        JsonWriter out = new JsonWriter(FIXED_BYTES);
        out.beginObject();
        member(out, "accessor_id", token.accessorId());
        member(out, "description", token.description());
        if (!token.identity().isEmpty()) {
            member(out, "identity", token.identity());
            member(out, "author", token.author());
        }
        member(
                out,
                "create_time",
                token.createTime() == null
                        ? "0001-01-01T00:00:00Z"
                        : token.createTime().toString());
        out.endObject();
        return out.toByteArray();
    }

    private static byte[] request(RequestSummary request) {
        JsonWriter out = new JsonWriter(FIXED_BYTES);
        out.beginObject();
        member(out, "operation", request.method());
        member(out, "endpoint", request.endpoint());
        member(out, "remote_addr", request.remoteAddress());
        member(out, "user_agent", request.userAgent());
        member(out, "host", request.host());
        if (!request.parameters().isEmpty()) {
            out.key("query_params");
            out.any(request.parameters());
        }
        out.endObject();
        return out.toByteArray();
    }

    /**
     * Returns an event as one line, including the newline.
     *
     * @param status the HTTP status of a completed request, or 0 for its start
     */
    byte[] line(UUID id, long wallMillis, Subject subject, int status) {
        String time = format(wallMillis);
        JsonWriter out = new JsonWriter(FIXED_BYTES + subject.auth().length + subject.request().length);
        out.beginObject();
        member(out, "created_at", time);
        member(out, "event_type", "audit");
        out.key("payload");
        out.beginObject();
        member(out, "id", id.toString());
        member(out, "version", "1");
        member(out, "type", "HTTPEvent");
        member(out, "timestamp", time);
        out.key("auth");
        out.raw(subject.auth());
        out.key("request");
        out.raw(subject.request());
        if (status != 0) {
            out.key("response");
            out.beginObject();
            member(out, "status", Integer.toString(status));
            out.endObject();
        }
        member(out, "stage", status == 0 ? "OperationStart" : "OperationComplete");
        out.endObject();
        out.endObject();
        byte[] json = out.toByteArray();
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    private String format(long wallMillis) {
        Timestamp time = latest;
        if (time.millis() != wallMillis) {
            time = new Timestamp(wallMillis, Instant.ofEpochMilli(wallMillis).toString());
            latest = time;
        }
        return time.text();
    }

    private static void member(JsonWriter out, String name, String value) {
        out.key(name);
        out.string(value);
    }
}

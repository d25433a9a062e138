package dev.praetor.embedded;

import static dev.praetor.embedded.ApiClient.field;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads server-sent events on the calling thread, so a test that does not call it is a stalled client. */
final class EventReader implements AutoCloseable {

    /** An event, or with the name {@code comment} a comment line. */
    record Event(String name, String id, String data) {

        List<?> list(String field) {
            return (List<?>) ApiClient.field(ApiClient.json(data), field);
        }
    }

    private static final long PATIENCE_SECONDS = 60;

    private final HttpResponse<InputStream> response;
    private final BufferedReader lines;
    private final Map<Object, Object> rows = new HashMap<>();
    private String lastId;

    EventReader(ApiClient client, String path) {
        this(client, path, "");
    }

    EventReader(ApiClient client, String path, String lastId) {
        this.lastId = lastId;
        HttpRequest.Builder request = client.request(path).header("Accept", "text/event-stream");
        if (!lastId.isEmpty()) {
            request.header("Last-Event-ID", lastId);
        }
        response = ApiClient.HTTP
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream())
                .join();
        lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    /** Closes this stream and continues it on a new connection. */
    EventReader resume(ApiClient client, String path) throws IOException {
        close();
        EventReader resumed = new EventReader(client, path, lastId);
        resumed.rows.putAll(rows);
        return resumed;
    }

    int status() {
        return response.statusCode();
    }

    /** Returns the rows that the snapshots and deltas so far add up to. */
    Set<Object> rows() {
        return Set.copyOf(rows.values());
    }

    /** Returns the next event that is not a comment. Heartbeats keep a stream from ever timing out by itself. */
    Event next() throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        Event event = nextOrComment();
        while (event.name().equals("comment")) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("only comments from " + response.uri() + " after " + lastId);
            }
            event = nextOrComment();
        }
        return event;
    }

    Event nextOrComment() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            String[] parts = line.split(": ?", 2);
            assertThat(fields.put(parts[0], parts[1])).isNull();
        }
        lastId = fields.getOrDefault("id", lastId);
        Event event = new Event(
                fields.getOrDefault("event", "comment"),
                lastId,
                fields.getOrDefault("data", fields.getOrDefault("", "")));
        if (event.name().equals("snapshot")) {
            rows.clear();
        }
        if (event.name().equals("snapshot") || event.name().equals("delta")) {
            event.list("Delete")
                    .forEach(identity ->
                            assertThat(rows.remove(identity)).as("%s", identity).isNotNull());
            event.list("Put")
                    .forEach(row -> assertThat(rows.put(identity(row), row)).isNotEqualTo(row));
        }
        return event;
    }

    private static Object identity(Object row) {
        if (((Map<?, ?>) row).containsKey("Key")) {
            return Map.of("Key", field(row, "Key"));
        }
        return Map.of("Node", field(field(row, "Node"), "Node"), "ServiceID", field(field(row, "Service"), "ID"));
    }

    private String readLine() throws IOException {
        String line = readLineOrEnd();
        if (line == null) {
            throw new EOFException("the stream ended");
        }
        return line;
    }

    /** Closes the stream if it stays silent, so that a missing event fails the test. */
    private @Nullable String readLineOrEnd() throws IOException {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        var _ = read.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> closeQuietly());
        try {
            return lines.readLine();
        } catch (IOException failure) {
            throw new IOException("no more events from " + response.uri() + " after " + lastId, failure);
        } finally {
            read.complete(true);
        }
    }

    private boolean closeQuietly() {
        try {
            close();
            return true;
        } catch (IOException failure) {
            return false;
        }
    }

    /** Checks that the stream ends with an error event. */
    void assertFails(int status) throws IOException {
        Event event = next();
        assertThat(event.name()).isEqualTo("error");
        assertThat(event.data()).startsWith("{\"Status\":" + status + ",\"Error\":\"");
        assertThat(readLineOrEnd()).isNull();
    }

    @Override
    public void close() throws IOException {
        response.body().close();
    }
}

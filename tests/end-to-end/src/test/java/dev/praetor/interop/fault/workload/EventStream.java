package dev.praetor.interop.fault.workload;

import dev.praetor.interop.fault.cluster.HttpConnection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Parses server-sent events. No fault may end a stream with an error event or a 4xx status. */
final class EventStream {

    record Event(String type, long id, String data) {}

    private final StringBuilder pending = new StringBuilder();
    private final Consumer<Event> receiver;
    private final LongConsumer positions;

    private EventStream(Consumer<Event> receiver, LongConsumer positions) {
        this.positions = positions;
        this.receiver = receiver;
    }

    /** Receives the events after {@code lastId}, or all if it is 0, until the connection fails or times out. */
    static void follow(HttpConnection connection, String path, long lastId, Consumer<Event> receiver) {
        follow(connection, path, lastId, receiver, id -> {
            throw new IllegalStateException(path + " sent the ID " + id + " without data");
        });
    }

    /** Also receives the IDs without data, from which a standard client would resume. */
    static void follow(
            HttpConnection connection, String path, long lastId, Consumer<Event> receiver, LongConsumer positions) {
        String headers = "Accept: text/event-stream\r\n" + (lastId == 0 ? "" : "Last-Event-ID: " + lastId + "\r\n");
        Outcome.of(() -> connection.stream(path, headers, new EventStream(receiver, positions)::append));
    }

    private void append(String chunk) {
        pending.append(chunk);
        for (int end = pending.indexOf("\n\n"); end >= 0; end = pending.indexOf("\n\n")) {
            Map<String, String> fields = new TreeMap<>();
            pending.substring(0, end)
                    .lines()
                    .map(line -> line.split(": ?", 2))
                    .filter(field -> field.length == 2)
                    .forEach(field -> fields.put(field[0], field[1]));
            pending.delete(0, end + 2);
            String type = fields.getOrDefault("event", "");
            if (type.equals("error")) {
                throw new IllegalStateException("the stream ended with " + fields.get("data"));
            }
            if (fields.containsKey("id") && fields.containsKey("data")) {
                receiver.accept(new Event(type, Long.parseLong(fields.get("id")), fields.get("data")));
            } else if (fields.containsKey("id")) {
                positions.accept(Long.parseLong(fields.get("id")));
            }
        }
    }
}

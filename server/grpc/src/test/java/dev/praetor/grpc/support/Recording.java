package dev.praetor.grpc.support;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Recorded calls from a client agent to a server, both Consul 1.21.4 (src/test/resources/grpc). */
public record Recording(List<Message> messages) {

    /**
     * A message, or the trailers that end a call.
     *
     * @param bytes empty for trailers
     * @param body the decoded message with Consul's field names, or the trailer values
     */
    public record Message(long stream, boolean fromClient, boolean end, byte[] bytes, Map<?, ?> body) {

        /** Returns a numeric field of the body, or 0 if it is absent. */
        public long number(String name) {
            return Recording.number(body, name);
        }
    }

    /** Loads a recording by name. */
    public static Recording read(String name) {
        try (InputStream in = Objects.requireNonNull(Recording.class.getResourceAsStream("/grpc/" + name + ".json"))) {
            Map<?, ?> document = (Map<?, ?>) Objects.requireNonNull(JsonTree.parse(in.readAllBytes()));
            List<Message> messages = new ArrayList<>();
            for (Object each : (List<?>) document.get("messages")) {
                Map<?, ?> message = (Map<?, ?>) each;
                String kind = (String) message.get("kind");
                if (kind.equals("message") || kind.equals("trailers")) {
                    boolean end = kind.equals("trailers");
                    messages.add(new Message(
                            number(message, "stream"),
                            "client->server".equals(message.get("direction")),
                            end,
                            end ? new byte[0] : HexFormat.of().parseHex((String) message.get("hex")),
                            (Map<?, ?>) message.get(end ? "headers" : "body")));
                }
            }
            return new Recording(messages);
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
    }

    /** Returns a numeric field, or 0 if it is absent. */
    public static long number(Map<?, ?> from, String name) {
        return from.get(name) instanceof JsonNumber number ? Long.parseLong(number.text()) : 0;
    }
}

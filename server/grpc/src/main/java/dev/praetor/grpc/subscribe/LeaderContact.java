package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Responder;
import dev.praetor.grpc.subscribe.SubscribeProto.RawRequest;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Praetor's addition to {@code Subscribe}: a request for a reserved topic returns the server's contact with the leader
 * in the response metadata, and ends. It shares the connection of an agent's streams, so it describes their server even
 * behind a load balancer. Other servers reject it with {@code INVALID_ARGUMENT}.
 *
 * @param age the time since the server heard from the leader
 */
public record LeaderContact(Duration age, boolean knownLeader) {

    static final int TOPIC = 1000;

    private static final String AGE = "x-praetor-last-contact";
    private static final String KNOWN_LEADER = "x-praetor-known-leader";

    /** The length of a gRPC frame's prefix. Zeros stand for an empty message. */
    private static final int EMPTY_FRAME_BYTES = 5;

    /** Returns the framed request. */
    public static byte[] request() {
        return SubscribeProto.REQUEST.frame(new RawRequest(TOPIC, "", "", 0, "", "", null, null));
    }

    /** Returns the contact in response metadata, or {@code null} if it is missing or malformed. */
    public static @Nullable LeaderContact parse(Map<String, String> metadata) {
        try {
            long millis = Long.parseLong(metadata.getOrDefault(AGE, ""));
            return millis < 0
                    ? null
                    : new LeaderContact(Duration.ofMillis(millis), "true".equals(metadata.get(KNOWN_LEADER)));
        } catch (NumberFormatException malformed) {
            return null;
        }
    }

    void send(Responder responder) {
        responder.setMetadata(Map.of(AGE, Long.toString(age.toMillis()), KNOWN_LEADER, Boolean.toString(knownLeader)));
        responder.respond(new byte[EMPTY_FRAME_BYTES]);
    }
}

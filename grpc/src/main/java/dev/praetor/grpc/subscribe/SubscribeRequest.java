package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.BadMessageException;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * A subscription request.
 *
 * @param topic the topic number
 * @param key the subject's name; empty for a wildcard subscription
 * @param token the ACL token; empty for none
 * @param index the index of the client's last event, or 0 for a new subscription
 * @param datacenter empty for the server's own
 * @param everything whether this is a wildcard subscription
 * @param peerName the peer whose services to stream; empty for this cluster's
 */
record SubscribeRequest(
        long topic,
        String key,
        String token,
        @Unsigned long index,
        String datacenter,
        boolean everything,
        String peerName) {

    /**
     * Decodes a request. Current clients send the subject as a nested message, and older ones as top-level fields.
     *
     * @throws BadMessageException if the request is malformed
     */
    static SubscribeRequest read(byte[] message) {
        MessageReader in = new MessageReader(message);
        long topic = 0;
        String key = "";
        String token = "";
        long index = 0;
        String datacenter = "";
        boolean everything = false;
        String peerName = "";
        for (int field = in.next(); field != 0; field = in.next()) {
            switch (field) {
                case 1 -> topic = in.numberOr(topic);
                case 2 -> key = in.textOr(key);
                case 3 -> token = in.textOr(token);
                case 4 -> index = in.numberOr(index);
                case 5 -> datacenter = in.textOr(datacenter);
                case 8 -> peerName = in.textOr(peerName);
                case 9 -> everything = in.flagOr(everything);
                case 10 -> {
                    if (!in.isDelimited()) {
                        continue;
                    }
                    MessageReader subject = in.message();
                    for (int part = subject.next(); part != 0; part = subject.next()) {
                        switch (part) {
                            case 1 -> key = subject.textOr(key);
                            case 4 -> peerName = subject.textOr(peerName);
                            default -> {}
                        }
                    }
                }
                default -> {}
            }
        }
        return new SubscribeRequest(topic, key, token, index, datacenter, everything, peerName);
    }

    /** Returns why a name in this request is too long, or {@code null} if none is. */
    @Nullable
    Status lengthError() {
        if (key.length() > Subscribe.LONGEST_NAME) {
            return tooLong("service", key);
        }
        if (datacenter.length() > Subscribe.LONGEST_NAME) {
            return tooLong("datacenter", datacenter);
        }
        return peerName.length() > Subscribe.LONGEST_NAME ? tooLong("peer", peerName) : null;
    }

    private static Status tooLong(String kind, String name) {
        return new Status(
                Code.INVALID_ARGUMENT,
                kind + " name is too long: " + name.length() + " characters, the limit is " + Subscribe.LONGEST_NAME);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "SubscribeRequest[topic=" + topic + ", key=" + key + ", index=" + Long.toUnsignedString(index) + "]";
    }
}

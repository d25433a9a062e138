package dev.praetor.grpc.subscribe;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.proto.BadMessageException;
import dev.praetor.grpc.proto.MessageReader;
import dev.praetor.model.wire.Unsigned;
import org.jspecify.annotations.Nullable;

/**
 * What a client wants to follow.
 *
 * @param topic the number of its kind
 * @param key the name of the one thing to follow; empty when all of the topic are wanted
 * @param token the access control token; empty for none
 * @param index of the last event that the client knows; 0 when it knows nothing
 * @param datacenter empty for that of the server
 * @param everything whether all things of the topic are wanted
 * @param peerName the peer whose services are wanted; empty for those of this cluster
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
     * Reads it. The newest clients name the subject in a message of its own, older ones in fields beside the others.
     *
     * @throws BadMessageException when it is none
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

    /** Never shows the token. */
    @Override
    public String toString() {
        return "SubscribeRequest[topic=" + topic + ", key=" + key + ", index=" + Long.toUnsignedString(index) + "]";
    }
}

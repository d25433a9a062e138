package dev.praetor.grpc.subscribe;

import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.subscribe.SubscribeProto.NamedSubject;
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
 * @param wildcard whether this is a wildcard subscription
 * @param peerName the peer whose services to stream; empty for this cluster's
 */
record SubscribeRequest(
        int topic,
        String key,
        String token,
        @Unsigned long index,
        String datacenter,
        boolean wildcard,
        String peerName) {

    /**
     * Decodes a request in its current or its legacy form.
     *
     * @throws BadMessageException if the request is malformed
     */
    static SubscribeRequest read(byte[] message) {
        SubscribeProto.RawRequest raw = SubscribeProto.REQUEST.decode(message);
        NamedSubject named = raw.namedSubject();
        return new SubscribeRequest(
                raw.topic(),
                named == null || named.key().isEmpty() ? raw.key() : named.key(),
                raw.token(),
                raw.index(),
                raw.datacenter(),
                Boolean.TRUE.equals(raw.wildcardSubject()),
                named == null || named.peerName().isEmpty() ? raw.peerName() : named.peerName());
    }

    /** Returns why a name in this request is too long, or {@code null} if none is. */
    @Nullable
    Status lengthError() {
        if (key.length() > Subscribe.MAX_NAME_LENGTH) {
            return tooLong("service", key);
        }
        if (datacenter.length() > Subscribe.MAX_NAME_LENGTH) {
            return tooLong("datacenter", datacenter);
        }
        return peerName.length() > Subscribe.MAX_NAME_LENGTH ? tooLong("peer", peerName) : null;
    }

    private static Status tooLong(String kind, String name) {
        return new Status(
                Code.INVALID_ARGUMENT,
                kind + " name is too long: " + name.length() + " characters, the limit is "
                        + Subscribe.MAX_NAME_LENGTH);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "SubscribeRequest[topic=" + topic + ", key=" + key + ", index=" + Long.toUnsignedString(index) + "]";
    }
}

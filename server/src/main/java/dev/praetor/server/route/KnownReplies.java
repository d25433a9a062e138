package dev.praetor.server.route;

import dev.praetor.model.request.CatalogAnswer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches catalog responses from other servers. The same response arrives repeatedly while nothing changes, so it is
 * decoded once and stored with its client encodings. Guarded by this object's lock, which is not held while decoding.
 */
final class KnownReplies {

    /** Counts wire bytes; the cached objects take several times as much. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    private final Map<Received, Answer<?>> replies = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** The raw response to a method. */
    private record Received(String method, byte[] body, int hash) {

        Received(String method, byte[] body) {
            this(method, body, Arrays.hashCode(body));
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Received reply
                    && hash == reply.hash
                    && method.equals(reply.method)
                    && Arrays.equals(body, reply.body);
        }
    }

    /**
     * @throws dev.praetor.model.wire.MsgpackException if the bytes are not a valid response to the method
     */
    <R> Answer<R> read(Method<?, R> method, byte[] body) {
        if (!(method.replyCodec().zero() instanceof CatalogAnswer) || body.length > MAX_BYTES / 4) {
            return new Answer<>(CallBodies.decode(body, method.replyCodec()), Encodings.NONE);
        }
        Received received = new Received(method.name(), body);
        Answer<R> known = find(received);
        if (known != null) {
            return known;
        }
        Answer<R> made = new Answer<>(CallBodies.decode(body, method.replyCodec()), new KeptEncodings());
        keep(received, made);
        return made;
    }

    /** The cast is safe because the method in the key determines the response type. */
    @SuppressWarnings("unchecked")
    private synchronized <R> @Nullable Answer<R> find(Received received) {
        return (Answer<R>) replies.get(received);
    }

    private synchronized void keep(Received received, Answer<?> answer) {
        if (replies.put(received, answer) == null) {
            bytes += received.body.length;
        }
        Iterator<Received> oldest = replies.keySet().iterator();
        while (bytes > MAX_BYTES) {
            bytes -= oldest.next().body.length;
            oldest.remove();
        }
    }
}

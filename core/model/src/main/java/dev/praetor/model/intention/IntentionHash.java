package dev.praetor.model.intention;

import dev.praetor.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import org.bouncycastle.crypto.digests.Blake2bDigest;

/** The hash of an intention with an ID: BLAKE2b-256 over the same parts as Consul's, which old servers compare. */
final class IntentionHash {

    private static final int BITS = 256;

    private IntentionHash() {}

    static Bytes of(Intention intention) {
        Blake2bDigest digest = new Blake2bDigest(BITS);
        add(digest, intention.id());
        add(digest, intention.description());
        add(digest, intention.sourceNamespace());
        add(digest, intention.sourceName());
        add(digest, intention.destinationNamespace());
        add(digest, intention.destinationName());
        add(digest, intention.sourceType());
        add(digest, intention.action());
        add(
                digest,
                ByteBuffer.allocate(Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putLong(intention.precedence())
                        .array());
        if (intention.meta() != null) {
            new TreeMap<>(intention.meta()).forEach((key, value) -> {
                add(digest, key);
                add(digest, value);
            });
        }
        byte[] hash = new byte[BITS / Byte.SIZE];
        digest.doFinal(hash, 0);
        return Bytes.wrap(hash);
    }

    private static void add(Blake2bDigest digest, String text) {
        add(digest, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void add(Blake2bDigest digest, byte[] bytes) {
        digest.update(bytes, 0, bytes.length);
    }
}

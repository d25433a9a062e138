package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Gzip;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A web UI file that is ready to send. Immutable; its bytes are shared and must not be modified.
 *
 * @param compressed the gzip version; {@code null} if it would not be smaller
 */
record PageFile(String contentType, Form plain, @Nullable Form compressed) {

    private static final int TAG_BYTES = 15;

    /**
     * One encoding of the file.
     *
     * @param tag the ETag
     */
    record Form(byte[] bytes, String tag) {}

    static PageFile of(String name, byte[] bytes) {
        String tag = tag(bytes);
        byte[] smaller = Gzip.compress(bytes);
        return new PageFile(
                ContentTypes.of(name, bytes),
                new Form(bytes, '"' + tag + '"'),
                smaller.length < bytes.length ? new Form(smaller, '"' + tag + "-gzip\"") : null);
    }

    private static String tag(byte[] bytes) {
        try {
            byte[] sum = MessageDigest.getInstance("SHA-256").digest(bytes);
            return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(sum, TAG_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}

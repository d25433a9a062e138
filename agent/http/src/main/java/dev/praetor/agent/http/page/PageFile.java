package dev.praetor.agent.http.page;

import dev.praetor.agent.http.Gzip;
import dev.praetor.base.Digests;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A web UI file that is ready to send. Immutable; its bytes are shared and must not be modified.
 *
 * @param compressed the gzip version; {@code null} if it would not be smaller
 */
record PageFile(String contentType, Variant plain, @Nullable Variant compressed) {

    private static final int TAG_BYTES = 15;

    /**
     * One encoding of the file.
     *
     * @param etag the ETag
     */
    record Variant(byte[] bytes, String etag) {}

    static PageFile of(String name, byte[] bytes) {
        String tag = tag(bytes);
        byte[] gzipped = Gzip.compressWell(bytes);
        return new PageFile(
                ContentTypes.of(name, bytes),
                new Variant(bytes, '"' + tag + '"'),
                gzipped.length < bytes.length ? new Variant(gzipped, '"' + tag + "-gzip\"") : null);
    }

    private static String tag(byte[] bytes) {
        byte[] digest = Digests.sha256().digest(bytes);
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest, TAG_BYTES));
    }
}

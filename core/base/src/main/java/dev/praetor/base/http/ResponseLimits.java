package dev.praetor.base.http;

/**
 * The limits on everything in a response except its content. Go accepts any headers up to {@code headBytes}. Holding that
 * much for each of many concurrent requests could fill the heap, so the reader skips the headers that it cannot keep.
 *
 * @param lineBytes the length of a status or chunk size line, and the total length of the headers that are never skipped:
 *     {@code Location} and those that describe the body. Any other header is skipped if it is longer
 * @param keptBytes the total size of the other headers to keep
 * @param headBytes the total size of the status lines, headers and trailers, including those of 1xx responses
 */
public record ResponseLimits(int lineBytes, int keptBytes, int headBytes) {

    /** Go's limit. */
    public static final int MAX_HEAD_BYTES = 10 << 20;

    /** The limits for servers that users name, such as Vault. */
    public static final ResponseLimits DEFAULT = new ResponseLimits(64 * 1024, 64 * 1024, MAX_HEAD_BYTES);
}

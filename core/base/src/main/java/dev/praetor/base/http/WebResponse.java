package dev.praetor.base.http;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * An HTTP response from an external server.
 *
 * @param status the code and reason phrase, such as {@code 404 Not Found}
 * @param headers the first value of each header, by lowercase name
 */
public record WebResponse(int code, String status, Map<String, String> headers, byte[] body) {

    /** The default limit for a body in bytes, before and after decompression. */
    public static final int MAX_BODY_BYTES = 1 << 20;

    private static final int EXCERPT_BYTES = 1024;

    /** Reads and decompresses the body. */
    public static WebResponse read(OpenResponse response, int maxBodyBytes) throws IOException {
        ResponseHead head = response.head();
        byte[] body = response.body(maxBodyBytes);
        String encoding = head.headers().getOrDefault("content-encoding", "");
        boolean compressed =
                body.length > 0 && (encoding.equalsIgnoreCase("gzip") || encoding.equalsIgnoreCase("x-gzip"));
        return new WebResponse(
                head.code(), head.status(), head.headers(), compressed ? decompress(body, maxBodyBytes) : body);
    }

    private static byte[] decompress(byte[] body, int maxBodyBytes) throws IOException {
        try (InputStream inflated = new GZIPInputStream(new ByteArrayInputStream(body))) {
            byte[] decompressed = inflated.readNBytes(maxBodyBytes + 1);
            if (decompressed.length > maxBodyBytes) {
                throw new IOException("response body of more than " + maxBodyBytes + " bytes");
            }
            return decompressed;
        } catch (ZipException | EOFException malformed) {
            throw new IOException("gzip: invalid response body", malformed);
        }
    }

    public String header(String name) {
        return headers.getOrDefault(name, "");
    }

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The start of the body, for error messages. */
    public String excerpt() {
        return body.length <= EXCERPT_BYTES
                ? text()
                : new String(body, 0, EXCERPT_BYTES, StandardCharsets.UTF_8) + "...";
    }
}

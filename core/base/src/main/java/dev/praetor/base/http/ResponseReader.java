package dev.praetor.base.http;

import dev.praetor.base.http.BadResponseException.Problem;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads one HTTP/1 response (RFC 9112): call {@link #readHead} and then, if the body is needed, {@link #readBody}.
 *
 * <p>The reader never consumes bytes beyond the response. It reads lines one byte at a time, so pass a buffered stream
 * unless the rest of the connection is needed, as in a tunnel. Methods block, and throw {@link BadResponseException}
 * for invalid input and {@link EOFException} for truncated input. Not thread-safe.
 */
final class ResponseReader {

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    private static final int COPY_BYTES = 8 * 1024;

    /** The heap that a kept header needs besides its text. */
    private static final int ENTRY_BYTES = 128;

    /** The headers without which a response would be misread. */
    private static final Set<String> ESSENTIAL =
            Set.of("content-encoding", "content-length", "content-type", "location", "transfer-encoding");

    private enum Line {
        STATUS,
        HEADER,
        CHUNK
    }

    private final InputStream in;
    private final ResponseLimits limits;
    private byte[] buffer = new byte[256];
    private long headBytes;
    private boolean http11;

    /** Whether the last line was a header of which only the start was kept. */
    private boolean truncated;

    ResponseReader(InputStream in, ResponseLimits limits) {
        this.in = in;
        this.limits = limits;
    }

    /** Reads the status line and headers of the final response, skipping interim (1xx) responses. */
    ResponseHead readHead() throws IOException {
        while (true) {
            String line = line(Line.STATUS);
            if (line == null) {
                throw headBytes == 0 ? new EOFException("EOF") : unexpectedEof();
            }
            String status = status(line);
            http11 = line.startsWith("HTTP/1.1 ");
            int code = Integer.parseInt(status, 0, 3, 10);
            List<Map.Entry<String, String>> repeated = new ArrayList<>();
            Map<String, String> headers = headers(required(line(Line.HEADER)), repeated);
            if (code >= 200 || code == SWITCHING_PROTOCOLS) {
                return new ResponseHead(code, status, headers, repeated);
            }
        }
    }

    boolean isHttp11() {
        return http11;
    }

    /** Returns the part of a status line after the protocol version. */
    private static String status(String line) throws BadResponseException {
        String status = line.substring(line.indexOf(' ') + 1).strip();
        boolean valid = line.startsWith("HTTP/")
                && (status.length() == 3 || status.length() > 3 && status.charAt(3) == ' ')
                && parseUnsigned(status.substring(0, 3), 10) >= 100;
        if (!valid) {
            throw new BadResponseException(Problem.STATUS_LINE, line);
        }
        return status;
    }

    /** Reads header or trailer lines up to and including the empty line. */
    private Map<String, String> headers(String firstLine, List<Map.Entry<String, String>> repeated) throws IOException {
        Map<String, String> headers = new HashMap<>();
        long essentialBytes = 0;
        long keptBytes = 0;
        boolean first = true;
        for (String line = firstLine; !line.isEmpty(); line = required(line(Line.HEADER)), first = false) {
            if (!first && (line.charAt(0) == ' ' || line.charAt(0) == '\t')) {
                // Obsolete line folding. No header that callers read is long enough to be folded.
                continue;
            }
            int colon = line.indexOf(':');
            if (colon <= 0) {
                throw truncated ? lineTooLong() : new BadResponseException(Problem.HEADER_LINE, line);
            }
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            if (ESSENTIAL.contains(name) && !headers.containsKey(name)) {
                essentialBytes += line.length();
                if (truncated || essentialBytes > limits.lineBytes()) {
                    throw lineTooLong();
                }
            } else if (truncated || keptBytes + line.length() + ENTRY_BYTES > limits.keptBytes()) {
                continue;
            } else {
                keptBytes += line.length() + ENTRY_BYTES;
            }
            String value = line.substring(colon + 1).strip();
            if (headers.putIfAbsent(name, value) != null) {
                repeated.add(Map.entry(name, value));
            }
        }
        return headers;
    }

    /**
     * Copies the body to a stream as it arrives, and flushes the stream after each write. Do not call this for the
     * response to a {@code HEAD} or {@code CONNECT} request.
     *
     * @param maxBytes the largest body to accept
     */
    void readBody(ResponseHead head, OutputStream out, long maxBytes) throws IOException {
        if (head.code() == NO_CONTENT || head.code() == NOT_MODIFIED) {
            return;
        }
        String length = head.headers().get("content-length");
        if (head.isChunked()) {
            readChunks(out, maxBytes);
        } else if (length != null) {
            copyExactly(length(length, 10), out, maxBytes, maxBytes);
        } else if (copy(maxBytes, out) == maxBytes && in.read() >= 0) {
            throw new BadResponseException(Problem.BODY_TOO_LARGE, maxBytes);
        }
    }

    private void readChunks(OutputStream out, long maxBytes) throws IOException {
        long allowed = maxBytes;
        for (long size = chunkSize(); size > 0; size = chunkSize()) {
            copyExactly(size, out, allowed, maxBytes);
            allowed -= size;
            required(line(Line.CHUNK));
        }
        // The content is complete, so a server may close the connection here.
        String trailer = line(Line.HEADER);
        if (trailer != null) {
            headers(trailer, new ArrayList<>());
        }
    }

    private long chunkSize() throws IOException {
        String line = required(line(Line.CHUNK));
        int extension = line.indexOf(';');
        return length((extension < 0 ? line : line.substring(0, extension)).strip(), 16);
    }

    private static long length(String digits, int radix) throws BadResponseException {
        long length = parseUnsigned(digits, radix);
        if (length < 0) {
            throw new BadResponseException(Problem.LENGTH, digits);
        }
        return length;
    }

    /** Returns the value of a string of ASCII digits, or -1 if it is anything else or overflows. */
    private static long parseUnsigned(String digits, int radix) {
        long value = digits.isEmpty() ? -1 : 0;
        for (int index = 0; index < digits.length(); index++) {
            char next = digits.charAt(index);
            int digit = next < 0x80 ? Character.digit(next, radix) : -1;
            if (digit < 0 || value > (Long.MAX_VALUE - digit) / radix) {
                return -1;
            }
            value = value * radix + digit;
        }
        return value;
    }

    private void copyExactly(long length, OutputStream out, long allowed, long maxBytes) throws IOException {
        if (length > allowed) {
            throw new BadResponseException(Problem.BODY_TOO_LARGE, maxBytes);
        }
        if (copy(length, out) < length) {
            throw unexpectedEof();
        }
    }

    /** Copies up to {@code length} bytes and returns the count, which is lower only at the end of the stream. */
    private long copy(long length, OutputStream out) throws IOException {
        if (buffer.length < Math.min(length, COPY_BYTES)) {
            buffer = new byte[COPY_BYTES];
        }
        long copied = 0;
        while (copied < length) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, length - copied));
            if (count < 0) {
                break;
            }
            out.write(buffer, 0, count);
            out.flush();
            copied += count;
        }
        return copied;
    }

    /** Reads a line without its terminator. Returns {@code null} if the stream ends before the line starts. */
    private @Nullable String line(Line kind) throws IOException {
        int length = 0;
        truncated = false;
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (kind != Line.CHUNK && ++headBytes > limits.headBytes()) {
                throw new BadResponseException(Problem.HEAD_TOO_LARGE, limits.headBytes());
            }
            if (next == '\n') {
                int end = length > 0 && buffer[length - 1] == '\r' ? length - 1 : length;
                return new String(buffer, 0, end, StandardCharsets.UTF_8);
            }
            if (length == limits.lineBytes()) {
                if (kind != Line.HEADER) {
                    throw lineTooLong();
                }
                truncated = true;
                continue;
            }
            if (length == buffer.length) {
                buffer = Arrays.copyOf(buffer, length * 2);
            }
            buffer[length++] = (byte) next;
        }
        if (length > 0) {
            throw unexpectedEof();
        }
        return null;
    }

    private BadResponseException lineTooLong() {
        return new BadResponseException(Problem.LINE_TOO_LONG, limits.lineBytes());
    }

    private static String required(@Nullable String line) throws EOFException {
        if (line == null) {
            throw unexpectedEof();
        }
        return line;
    }

    private static EOFException unexpectedEof() {
        return new EOFException("unexpected EOF");
    }
}

package dev.praetor.server.auth.method;

import dev.praetor.base.go.GoQuote;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads one HTTP/1 response from a single-use connection, with bounded memory. Not thread-safe. */
final class WebResponseReader {

    /** The largest body in bytes, before and after decompression. */
    static final int LARGEST_BODY = 1 << 20;

    private static final int MAX_LINE_BYTES = 16 * 1024;
    private static final int MAX_HEADERS = 200;
    private static final String BROKEN = "net/http: HTTP/1.x transport connection broken: ";

    private final InputStream in;

    WebResponseReader(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /**
     * @throws IOException with Go's message if the response is incomplete or malformed
     */
    WebResponse read() throws IOException {
        while (true) {
            String status = status();
            int code = Integer.parseInt(status.substring(0, 3));
            Map<String, String> headers = headers();
            if (code >= 200) {
                return new WebResponse(
                        code, status, headers, code == 204 || code == 304 ? new byte[0] : decoded(headers));
            }
        }
    }

    private String status() throws IOException {
        String line = line();
        if (!line.matches("HTTP/1\\.[0-9] +[1-9][0-9]{2}( .*)?")) {
            throw new IOException(BROKEN + "malformed HTTP response " + GoQuote.quote(line));
        }
        return line.substring(line.indexOf(' ')).strip();
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (int count = 0; count <= MAX_HEADERS; count++) {
            String line = line();
            if (line.isEmpty()) {
                return headers;
            }
            int colon = line.indexOf(':');
            if (colon <= 0) {
                throw new IOException(BROKEN + "malformed MIME header line: " + line);
            }
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            headers.putIfAbsent(name, line.substring(colon + 1).strip());
        }
        throw new IOException("net/http: server response headers exceeded " + MAX_HEADERS + " lines; aborted");
    }

    private byte[] decoded(Map<String, String> headers) throws IOException {
        byte[] body = body(headers);
        String encoding = headers.getOrDefault("content-encoding", "").toLowerCase(Locale.ROOT);
        if (body.length == 0 || !encoding.equals("gzip") && !encoding.equals("x-gzip")) {
            return body;
        }
        try (InputStream inflated = new GZIPInputStream(new ByteArrayInputStream(body))) {
            byte[] plain = inflated.readNBytes(LARGEST_BODY + 1);
            checkSize(plain.length);
            return plain;
        } catch (ZipException | EOFException malformed) {
            throw new IOException("gzip: invalid response body", malformed);
        }
    }

    private byte[] body(Map<String, String> headers) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (headers.getOrDefault("transfer-encoding", "")
                .toLowerCase(Locale.ROOT)
                .endsWith("chunked")) {
            for (long size = chunkSize(); size > 0; size = chunkSize()) {
                take(size, body);
                line();
            }
            return body.toByteArray();
        }
        String length = headers.get("content-length");
        if (length != null) {
            take(number(length, 10), body);
            return body.toByteArray();
        }
        byte[] rest = in.readNBytes(LARGEST_BODY + 1);
        checkSize(rest.length);
        return rest;
    }

    private long chunkSize() throws IOException {
        return number(line().split(";", 2)[0].strip(), 16);
    }

    private static long number(String digits, int radix) throws IOException {
        try {
            return Long.parseUnsignedLong(digits, radix) & Long.MAX_VALUE;
        } catch (NumberFormatException malformed) {
            throw new IOException(BROKEN + "bad length " + GoQuote.quote(digits), malformed);
        }
    }

    private void take(long size, ByteArrayOutputStream body) throws IOException {
        checkSize(Math.addExact(Math.min(size, Integer.MAX_VALUE), body.size()));
        byte[] part = in.readNBytes((int) size);
        if (part.length < size) {
            throw new EOFException("unexpected EOF");
        }
        body.write(part);
    }

    private static void checkSize(long size) throws IOException {
        if (size > LARGEST_BODY) {
            throw new IOException("response body of more than " + LARGEST_BODY + " bytes");
        }
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException(line.size() == 0 ? "EOF" : "unexpected EOF");
            }
            if (line.size() == MAX_LINE_BYTES) {
                throw new IOException("net/http: server response line exceeded " + MAX_LINE_BYTES + " bytes; aborted");
            }
            line.write(next);
        }
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }
}

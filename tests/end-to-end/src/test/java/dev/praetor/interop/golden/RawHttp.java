package dev.praetor.interop.golden;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends an HTTP/1.1 request on a new connection, with the request target exactly as written. A client library would
 * reject or normalize some of the targets in the transcripts.
 */
final class RawHttp {

    /** The response timeout. The longest blocking query in the transcripts waits a few seconds. */
    private static final int TIMEOUT_MILLIS = 30_000;

    /**
     * A response. Header names are case-insensitive, and the first of repeated headers wins. Status 0 means that the
     * server closed the connection.
     */
    record Response(int status, Map<String, String> headers, byte[] body) {
        boolean hungUp() {
            return status == 0;
        }

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    private RawHttp() {}

    static Response send(int port, String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        if (!target.chars().allMatch(c -> c > 0x20 && c < 0x7f)) {
            throw new IOException("no request can carry the target " + target);
        }
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.put("Host", "127.0.0.1:" + port);
        all.put("User-Agent", "golden");
        all.put("Accept-Encoding", "identity");
        if (body != null) {
            all.put("Content-Type", "application/x-www-form-urlencoded");
            all.put("Content-Length", String.valueOf(body.length));
        }
        all.putAll(headers);
        all.put("Connection", "close");
        StringBuilder head = new StringBuilder(method + " " + target.replaceFirst("#.*", "") + " HTTP/1.1\r\n");
        all.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            try {
                socket.getOutputStream().write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
                if (body != null) {
                    socket.getOutputStream().write(body);
                }
                socket.getOutputStream().flush();
                return read(method, new BufferedInputStream(socket.getInputStream()));
            } catch (SocketException e) {
                return new Response(0, Map.of(), new byte[0]);
            }
        }
    }

    private static Response read(String method, InputStream in) throws IOException {
        String statusLine = readLine(in);
        if (statusLine.isEmpty()) {
            return new Response(0, Map.of(), new byte[0]);
        }
        int status = Integer.parseInt(statusLine.split(" ", -1)[1]);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            headers.putIfAbsent(
                    line.substring(0, line.indexOf(':')).strip(),
                    line.substring(line.indexOf(':') + 1).strip());
        }
        if (status == 100) {
            return read(method, in);
        }
        if (method.equals("HEAD") || status == 204 || status == 304) {
            return new Response(status, headers, new byte[0]);
        }
        String encoding = headers.getOrDefault("Transfer-Encoding", "");
        if (encoding.toLowerCase(Locale.ROOT).equals("chunked")) {
            return new Response(status, headers, readChunks(in));
        }
        String length = headers.get("Content-Length");
        return new Response(
                status, headers, length == null ? in.readAllBytes() : readExactly(in, Integer.parseInt(length)));
    }

    private static byte[] readChunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            int size = Integer.parseInt(readLine(in).replaceFirst(";.*", "").strip(), 16);
            body.writeBytes(readExactly(in, size));
            if (size == 0) {
                while (!readLine(in).isEmpty()) {
                    // Skip the trailers.
                }
                return body.toByteArray();
            }
            readLine(in);
        }
    }

    private static byte[] readExactly(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the body ends after " + bytes.length + " of " + length + " bytes");
        }
        return bytes;
    }

    private static String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
            line.write(b);
        }
        return line.toString(StandardCharsets.ISO_8859_1).stripTrailing();
    }
}

package dev.praetor.bench.load;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * An incremental parser for the HTTP/1.1 responses on one connection. Supports Content-Length and chunked bodies, the
 * encodings that Consul and Praetor use. Confined to the connection's thread.
 */
final class ResponseParser {

    private static final int MAX_HEAD_BYTES = 64 * 1024;
    private static final String CONSUL_INDEX = "x-consul-index:";

    private enum State {
        HEAD,
        BODY,
        CHUNK_SIZE,
        CHUNK_DATA,
        CHUNK_END,
        TRAILER
    }

    private final boolean keepBody;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream(256);
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private State state = State.HEAD;
    private boolean firstLine = true;
    private int headBytes;
    private long remaining;
    private boolean chunked;
    private int status;
    private long index;

    /** Creates a parser that either keeps or skips the bodies of successful responses. */
    ResponseParser(boolean keepBody) {
        this.keepBody = keepBody;
    }

    /**
     * Consumes bytes until a response is complete or the buffer is empty.
     *
     * @return whether a response is complete; if so, {@link #status}, {@link #index} and {@link #body} describe it
     *     until the next call
     * @throws IOException if the input is not HTTP
     */
    boolean read(ByteBuffer in) throws IOException {
        while (in.hasRemaining()) {
            switch (state) {
                case HEAD -> {
                    if (readLine(in) && parseHeadLine(takeLine())) {
                        return finish();
                    }
                }
                case BODY, CHUNK_DATA -> {
                    copy(in);
                    if (remaining == 0) {
                        if (state == State.BODY) {
                            return finish();
                        }
                        state = State.CHUNK_END;
                    }
                }
                case CHUNK_SIZE -> {
                    if (readLine(in)) {
                        remaining = Long.parseLong(takeLine().trim(), 16);
                        state = remaining == 0 ? State.TRAILER : State.CHUNK_DATA;
                    }
                }
                case CHUNK_END -> {
                    if (readLine(in)) {
                        takeLine();
                        state = State.CHUNK_SIZE;
                    }
                }
                case TRAILER -> {
                    if (readLine(in) && takeLine().isEmpty()) {
                        return finish();
                    }
                }
            }
        }
        return false;
    }

    int status() {
        return status;
    }

    /** Returns the X-Consul-Index header, or 0 if absent. */
    long index() {
        return index;
    }

    byte[] bodyBytes() {
        return body.toByteArray();
    }

    String body() {
        return body.toString(StandardCharsets.UTF_8);
    }

    private boolean finish() {
        state = State.HEAD;
        firstLine = true;
        headBytes = 0;
        return true;
    }

    /** Handles a status or header line. Returns true if the line ends the response. */
    private boolean parseHeadLine(String text) throws IOException {
        if (firstLine) {
            startResponse(text);
            return false;
        }
        if (!text.isEmpty()) {
            parseHeader(text.toLowerCase(java.util.Locale.ROOT));
            return false;
        }
        if (chunked) {
            state = State.CHUNK_SIZE;
            return false;
        }
        state = State.BODY;
        return remaining == 0;
    }

    private void startResponse(String text) throws IOException {
        if (!text.startsWith("HTTP/1.1 ") || text.length() < 12) {
            throw new IOException("not an HTTP/1.1 status line: " + text);
        }
        status = Integer.parseInt(text.substring(9, 12));
        firstLine = false;
        remaining = 0;
        index = 0;
        chunked = false;
        body.reset();
    }

    private void parseHeader(String lowerCase) {
        if (lowerCase.startsWith("content-length:")) {
            remaining = Long.parseLong(
                    lowerCase.substring("content-length:".length()).trim());
        } else if (lowerCase.startsWith("transfer-encoding:")) {
            chunked = lowerCase.contains("chunked");
        } else if (lowerCase.startsWith(CONSUL_INDEX)) {
            index = Long.parseLong(lowerCase.substring(CONSUL_INDEX.length()).trim());
        }
    }

    private void copy(ByteBuffer in) {
        int count = (int) Math.min(remaining, in.remaining());
        if (keepBody || status != 200) {
            body.write(in.array(), in.arrayOffset() + in.position(), count);
        }
        in.position(in.position() + count);
        remaining -= count;
    }

    /** Buffers bytes up to a line feed. Returns true if it found one. */
    private boolean readLine(ByteBuffer in) throws IOException {
        while (in.hasRemaining()) {
            byte next = in.get();
            if (next == '\n') {
                return true;
            }
            if (next != '\r') {
                line.write(next);
            }
            headBytes++;
            if (state == State.HEAD && headBytes > MAX_HEAD_BYTES) {
                throw new IOException("the response headers exceed " + MAX_HEAD_BYTES + " bytes");
            }
        }
        return false;
    }

    private String takeLine() {
        String text = line.toString(StandardCharsets.ISO_8859_1);
        line.reset();
        return text;
    }
}

package dev.praetor.agent.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parses one complete request head. Rejects the same malformed heads as Go's HTTP server, with the same messages.
 * Single use; confined to the connection's thread.
 */
final class HeadParser {
    private static final int NO_LENGTH = -2;
    private static final long CHUNKED = -1;
    private static final String HTTP = "HTTP/";

    private final byte[] bytes;
    private final Headers headers;
    private int position;
    private int hosts;
    private boolean badHost;
    private boolean badHeaderName;
    private long contentLength = NO_LENGTH;
    private @Nullable String transferEncoding;
    private int transferEncodings;
    private boolean connectionClose;
    private boolean connectionKeepAlive;
    private @Nullable String expect;

    sealed interface Result {
        record Accepted(RequestHead head) implements Result {}

        /** A rejected request. Its head is only for the audit log, and is null if the request line is malformed. */
        record Refused(Rejection rejection, @Nullable RequestHead head) implements Result {}
    }

    /**
     * @param bytes the head including its final empty line; the caller must not modify it afterwards
     */
    HeadParser(byte[] bytes) {
        this.bytes = bytes;
        this.headers = new Headers(bytes);
    }

    Result parse() {
        int end = lineEnd();
        String line = new String(bytes, 0, end, StandardCharsets.ISO_8859_1);
        position = next(end);
        int first = line.indexOf(' ');
        int second = first < 0 ? -1 : line.indexOf(' ', first + 1);
        if (second < 0) {
            return rejected(Rejection.BAD_REQUEST);
        }
        String method = method(line.substring(0, first));
        String version = line.substring(second + 1);
        if (method == null || !isVersion(version)) {
            return rejected(Rejection.BAD_REQUEST);
        }
        String rawTarget = line.substring(first + 1, second);
        boolean authorityOnly = method.equals("CONNECT") && !rawTarget.startsWith("/");
        RequestTarget target = RequestTarget.parse(authorityOnly ? "http://" + rawTarget : rawTarget);
        Result result =
                readHeaders() && target != null ? accept(method, target, version) : rejected(Rejection.BAD_REQUEST);
        if (result instanceof Result.Refused refused) {
            RequestTarget audited = target == null ? RequestTarget.malformed(rawTarget) : target;
            return new Result.Refused(
                    refused.rejection(), new RequestHead(method, audited, headers, 0, false, false, false));
        }
        return result;
    }

    private Result accept(String method, RequestTarget target, String version) {
        boolean http10 = version.equals("HTTP/1.0");
        if (version.charAt(HTTP.length()) != '1') {
            return rejected(
                    method.equals("PRI") && version.equals("HTTP/2.0")
                            ? Rejection.BARE_BAD_REQUEST
                            : Rejection.BAD_VERSION);
        }
        if (!http10
                && transferEncoding != null
                && (transferEncodings > 1 || !transferEncoding.equalsIgnoreCase("chunked"))) {
            return rejected(Rejection.BAD_TRANSFER_ENCODING);
        }
        if (hosts == 0 && !http10 && !method.equals("CONNECT")) {
            return rejected(Rejection.NO_HOST);
        }
        if (hosts > 1) {
            return rejected(Rejection.BAD_REQUEST);
        }
        if (badHost) {
            return rejected(Rejection.BAD_HOST);
        }
        if (badHeaderName) {
            return rejected(Rejection.BAD_HEADER_NAME);
        }
        if (target.escapedPath().equals("*") && !method.equals("OPTIONS")) {
            return rejected(Rejection.BARE_BAD_REQUEST);
        }
        if (expect != null && !expect.equalsIgnoreCase("100-continue")) {
            return rejected(Rejection.EXPECTATION_FAILED);
        }
        boolean chunked = transferEncoding != null && !http10;
        long length = chunked ? CHUNKED : transferEncoding != null ? 0 : Math.max(contentLength, 0);
        boolean keepAlive =
                http10 ? connectionKeepAlive && !connectionClose && transferEncoding == null : !connectionClose;
        return new Result.Accepted(
                new RequestHead(method, target, headers.trimmed(), length, http10, keepAlive, expect != null));
    }

    private static Result rejected(Rejection rejection) {
        return new Result.Refused(rejection, null);
    }

    /** Parses the header lines. Returns false if any is malformed. */
    private boolean readHeaders() {
        if (isBlank(position)) {
            return false;
        }
        while (true) {
            int start = position;
            int end = lineEnd();
            if (end == start) {
                return true;
            }
            position = next(end);
            while (isBlank(position)) {
                end = unfold(end);
            }
            if (!readHeader(start, end)) {
                return false;
            }
        }
    }

    /** Replaces the line break before a continuation line with spaces and returns the end of the joined line. */
    private int unfold(int lineEnd) {
        Arrays.fill(bytes, lineEnd, position, (byte) ' ');
        int end = lineEnd();
        position = next(end);
        return end;
    }

    private boolean isBlank(int index) {
        return index < bytes.length && (bytes[index] == ' ' || bytes[index] == '\t');
    }

    private boolean readHeader(int start, int end) {
        int colon = start;
        while (colon < end && bytes[colon] != ':') {
            int c = bytes[colon] & 0xff;
            if (c == ' ') {
                badHeaderName = true;
            } else if (!Ascii.isToken(c)) {
                return false;
            }
            colon++;
        }
        if (colon == start || colon == end) {
            return false;
        }
        int valueStart = colon + 1;
        int valueEnd = end;
        while (valueStart < valueEnd && isBlank(valueStart)) {
            valueStart++;
        }
        while (valueEnd > valueStart && isBlank(valueEnd - 1)) {
            valueEnd--;
        }
        for (int i = valueStart; i < valueEnd; i++) {
            int c = bytes[i] & 0xff;
            if (c != '\t' && Ascii.isControl(c)) {
                return false;
            }
        }
        headers.add(start, colon, valueStart, valueEnd);
        return recordHeader(start, colon, valueStart, valueEnd);
    }

    /** Records the headers that affect message handling. Returns false if the value is malformed. */
    private boolean recordHeader(int start, int end, int valueStart, int valueEnd) {
        switch (end - start) {
            case 4 -> {
                if (isNamed(start, "host")) {
                    hosts++;
                    badHost |= !isHost(valueStart, valueEnd);
                }
            }
            case 6 -> {
                if (isNamed(start, "expect") && expect == null) {
                    expect = text(valueStart, valueEnd);
                }
            }
            case 10 -> {
                if (isNamed(start, "connection")) {
                    readConnection(text(valueStart, valueEnd));
                }
            }
            case 14 -> {
                if (isNamed(start, "content-length")) {
                    return readContentLength(text(valueStart, valueEnd));
                }
            }
            case 17 -> {
                if (isNamed(start, "transfer-encoding")) {
                    transferEncodings++;
                    transferEncoding = text(valueStart, valueEnd);
                }
            }
            default -> {}
        }
        return true;
    }

    private boolean isNamed(int start, String name) {
        for (int i = 0; i < name.length(); i++) {
            if ((bytes[start + i] | 0x20) != name.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private String text(int start, int end) {
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }

    private void readConnection(String value) {
        for (String token : value.split(",", -1)) {
            connectionClose |= token.strip().equalsIgnoreCase("close");
            connectionKeepAlive |= token.strip().equalsIgnoreCase("keep-alive");
        }
    }

    private boolean readContentLength(String value) {
        if (value.isEmpty() || !value.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return false;
        }
        long length;
        try {
            length = Long.parseLong(value);
        } catch (NumberFormatException tooLarge) {
            return false;
        }
        if (contentLength != NO_LENGTH && contentLength != length) {
            return false;
        }
        contentLength = length;
        return true;
    }

    private boolean isHost(int start, int end) {
        for (int i = start; i < end; i++) {
            if (!Ascii.isHost(bytes[i] & 0xff)) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable String method(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!Ascii.isToken(text.charAt(i))) {
                return null;
            }
        }
        return text.isEmpty() ? null : text;
    }

    private static boolean isVersion(String text) {
        return text.length() == 8
                && text.startsWith(HTTP)
                && Character.digit(text.charAt(5), 10) >= 0
                && text.charAt(6) == '.'
                && Character.digit(text.charAt(7), 10) >= 0;
    }

    /** Returns the end of the current line, excluding the line break. */
    private int lineEnd() {
        int newline = position;
        while (bytes[newline] != '\n') {
            newline++;
        }
        return newline > position && bytes[newline - 1] == '\r' ? newline - 1 : newline;
    }

    private int next(int lineEnd) {
        return bytes[lineEnd] == '\r' ? lineEnd + 2 : lineEnd + 1;
    }
}

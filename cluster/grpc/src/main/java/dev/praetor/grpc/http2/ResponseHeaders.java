package dev.praetor.grpc.http2;

import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Builds and parses response headers and trailers. */
final class ResponseHeaders {

    private static final AsciiString OK = AsciiString.cached("200");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("content-type");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");

    /** Status messages may quote the request, and most clients accept only 8 KiB of headers. */
    private static final int MAX_MESSAGE_LENGTH = 4096;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private ResponseHeaders() {}

    /** Returns the headers that precede the first message. */
    static Http2Headers initialHeaders() {
        return new DefaultHttp2Headers(false).status(OK).add(CONTENT_TYPE, GRPC);
    }

    /**
     * Returns the trailers that carry the status.
     *
     * @param trailersOnly whether no message was sent, which makes this a trailers-only response
     */
    static Http2Headers trailers(Status status, boolean trailersOnly) {
        Http2Headers headers = trailersOnly ? initialHeaders() : new DefaultHttp2Headers(false);
        headers.add(STATUS, AsciiString.of(Integer.toString(status.code().number())));
        return status.message().isEmpty()
                ? headers
                : headers.add(MESSAGE, AsciiString.of(percentEncode(status.message())));
    }

    /** Returns the trailers-only response to a request that is not valid gRPC. */
    static Http2Headers rejection(int httpStatus, Status status) {
        return trailers(status, true).status(Integer.toString(httpStatus));
    }

    /** Returns the last value of each header. Values are decoded as UTF-8, which Go uses for some durations. */
    static Map<String, String> metadata(Http2Headers headers) {
        Map<String, String> metadata = new HashMap<>();
        headers.forEach(header -> metadata.put(
                header.getKey().toString(),
                new String(AsciiString.of(header.getValue()).toByteArray(), StandardCharsets.UTF_8)));
        return metadata;
    }

    /** Parses the status in the trailers. A missing or unrecognized code becomes {@code UNKNOWN}. */
    static Status status(Http2Headers last) {
        String number = String.valueOf(last.get(STATUS));
        CharSequence text = last.get(MESSAGE);
        Code code = Code.UNKNOWN;
        for (Code each : Code.values()) {
            if (number.equals(Integer.toString(each.number()))) {
                code = each;
            }
        }
        return new Status(code, text == null ? "" : percentDecode(text.toString()));
    }

    private static String percentDecode(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int at = 0; at < text.length(); at++) {
            boolean escape = text.charAt(at) == '%'
                    && at + 2 < text.length()
                    && HexFormat.isHexDigit(text.charAt(at + 1))
                    && HexFormat.isHexDigit(text.charAt(at + 2));
            bytes.write(escape ? HexFormat.fromHexDigits(text, at + 1, at + 3) : text.charAt(at));
            at += escape ? 2 : 0;
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Percent-encodes the percent sign and every byte that is not printable ASCII. */
    private static String percentEncode(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            boolean continuesCharacter = (each & 0xC0) == 0x80;
            if (escaped.length() >= MAX_MESSAGE_LENGTH && !continuesCharacter) {
                return escaped + "...";
            }
            if (each >= ' ' && each <= '~' && each != '%') {
                escaped.append((char) each);
            } else {
                escaped.append('%').append(HEX.toHexDigits(each));
            }
        }
        return escaped.toString();
    }
}

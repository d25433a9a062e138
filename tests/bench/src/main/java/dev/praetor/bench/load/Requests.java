package dev.praetor.bench.load;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes HTTP requests. */
public final class Requests {

    private Requests() {}

    public static byte[] get(String path) {
        return ("GET " + path + " HTTP/1.1\r\nHost: bench\r\n\r\n").getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] put(String path, String body) {
        return put(path, body.getBytes(StandardCharsets.UTF_8));
    }

    public static byte[] put(String path, byte[] body) {
        return request("PUT", path, body);
    }

    public static byte[] post(String path, String body) {
        return request("POST", path, body.getBytes(StandardCharsets.UTF_8));
    }

    public static byte[] delete(String path) {
        return request("DELETE", path, new byte[0]);
    }

    public static byte[] request(String method, String path, byte[] body) {
        byte[] head = (method + " " + path + " HTTP/1.1\r\nHost: bench\r\nContent-Length: " + body.length + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8);
        byte[] request = Arrays.copyOf(head, head.length + body.length);
        System.arraycopy(body, 0, request, head.length, body.length);
        return request;
    }

    /** Returns a copy of the request with an ACL token header. */
    public static byte[] withToken(byte[] request, String token) {
        return withHeader(request, "X-Consul-Token: " + token);
    }

    /** Returns a copy of the request with another header line. */
    public static byte[] withHeader(byte[] request, String header) {
        return new String(request, StandardCharsets.ISO_8859_1)
                .replaceFirst("\r\n", "\r\n" + header + "\r\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}

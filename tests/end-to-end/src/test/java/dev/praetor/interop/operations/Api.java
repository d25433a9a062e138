package dev.praetor.interop.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Calls an agent's HTTP API with one token, or with none if it is empty. Paths are relative to {@code /v1/}. */
record Api(HttpClient client, String url, String token) {

    private static final ObjectMapper JSON = new ObjectMapper();

    Api as(String otherToken) {
        return new Api(client, url, otherToken);
    }

    JsonNode get(String path) {
        return parse(require("GET", path, new byte[0]));
    }

    JsonNode put(String path) {
        return parse(require("PUT", path, new byte[0]));
    }

    JsonNode put(String path, Map<String, ?> body) {
        return parse(require("PUT", path, encode(body)));
    }

    /** Sends a request that must succeed. */
    HttpResponse<byte[]> require(String method, String path, byte[] body) {
        HttpResponse<byte[]> response = send(method, path, body);
        if (response.statusCode() != 200) {
            throw new IllegalStateException("%s %s returned %d: %s"
                    .formatted(method, path, response.statusCode(), new String(response.body(), UTF_8)));
        }
        return response;
    }

    HttpResponse<byte[]> send(String method, String path, byte[] body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/v1/" + path))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (!token.isEmpty()) {
            request.header("X-Consul-Token", token);
        }
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    static long index(HttpResponse<?> response) {
        return response.headers().firstValueAsLong("X-Consul-Index").orElseThrow();
    }

    static byte[] encode(Map<String, ?> body) {
        return JSON.valueToTree(body).toString().getBytes(UTF_8);
    }

    static JsonNode parse(HttpResponse<byte[]> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

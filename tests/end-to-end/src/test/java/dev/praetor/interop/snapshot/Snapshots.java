package dev.praetor.interop.snapshot;

import dev.praetor.base.Bytes;
import dev.praetor.base.json.JsonNumber;
import dev.praetor.base.json.JsonSyntaxException;
import dev.praetor.base.json.JsonTree;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.DirEntryCodec;
import dev.praetor.model.request.RaftIndex;
import dev.praetor.model.snapshot.SnapshotMetaBuilder;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.snapshot.archive.ArchiveWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Helpers for building, saving and restoring snapshots, and for reading responses recorded from Consul. */
final class Snapshots {

    /** Flags for an agent that restores a recorded snapshot, which would otherwise dial the peers in it. */
    static final List<String> WITHOUT_PEERING = List.of("-hcl", "peering { enabled = false }");

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    private Snapshots() {}

    /** An HTTP response. */
    record Response(int status, byte[] body) {

        String text() {
            return Bytes.wrap(body).utf8();
        }
    }

    static byte[] recorded(String name) {
        try (InputStream in = Snapshots.class.getResourceAsStream("/snapshots/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Returns the response bodies recorded from Consul, by path. */
    static Map<String, @Nullable Object> responses(String name) {
        Map<String, @Nullable Object> bodies = new TreeMap<>();
        map(json(recorded(name)))
                .forEach((path, response) -> bodies.put(path, map(response).get("body")));
        bodies.remove("/v1/snapshot");
        return bodies;
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    static Map<String, @Nullable Object> map(@Nullable Object value) {
        return (Map<String, @Nullable Object>) Objects.requireNonNull(value);
    }

    static @Nullable Object json(byte[] text) {
        try {
            return JsonTree.parse(text);
        } catch (JsonSyntaxException malformed) {
            throw new IllegalStateException(Bytes.wrap(text).utf8(), malformed);
        }
    }

    static Response restore(String url, byte[] archive) {
        return restore(url, "", archive);
    }

    /**
     * @param query the query string, including the question mark
     */
    static Response restore(String url, String query, byte[] archive) {
        return send(HttpRequest.newBuilder(URI.create(url + "/v1/snapshot" + query))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(archive))
                .build());
    }

    static byte[] save(String url) {
        return send(HttpRequest.newBuilder(URI.create(url + "/v1/snapshot")).build())
                .body();
    }

    static Response get(String url, String path) {
        return send(HttpRequest.newBuilder(URI.create(url + path)).build());
    }

    static Response put(String url, String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(url + path))
                .PUT(HttpRequest.BodyPublishers.ofString(body))
                .build());
    }

    static Response delete(String url, String path) {
        return send(HttpRequest.newBuilder(URI.create(url + path)).DELETE().build());
    }

    private static Response send(HttpRequest request) {
        try {
            HttpResponse<byte[]> response = HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return new Response(response.statusCode(), response.body());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Normalizes a response by sorting the lists that Consul returns unordered and removing volatile fields. */
    static @Nullable Object normalize(String path, @Nullable Object value) {
        return switch (value) {
            case Map<?, ?> object -> {
                Map<String, @Nullable Object> normalized = new TreeMap<>();
                map(object).forEach((key, part) -> normalized.put(key, normalize(path, part)));
                normalized.remove("StreamStatus");
                if (path.startsWith("/v1/config/")) {
                    // The hash is implementation-specific and is never compared across implementations.
                    normalized.remove("Hash");
                    // The recorded responses omit it.
                    normalized.remove("PrivateKey");
                }
                if (path.equals("/v1/operator/usage")) {
                    normalized.remove("Index");
                }
                yield normalized;
            }
            case List<?> list -> {
                List<@Nullable Object> normalized = new ArrayList<>();
                list.forEach(part -> normalized.add(normalize(path, part)));
                if (path.equals("/v1/catalog/services")) {
                    normalized.sort((left, right) -> String.valueOf(left).compareTo(String.valueOf(right)));
                }
                yield normalized;
            }
            case JsonNumber number -> new BigDecimal(number.text()).stripTrailingZeros();
            case null, default -> value;
        };
    }

    static long modifyIndex(String url, String key) {
        List<?> rows = (List<?>) json(get(url, "/v1/kv/" + key).body());
        return Long.parseLong(((JsonNumber) map(rows.getFirst()).get("ModifyIndex")).text());
    }

    /** Builds a snapshot with the given number of keys under a prefix. */
    static byte[] ofKeys(String prefix, int keys) {
        MsgpackWriter state = new MsgpackWriter();
        state.mapHeader(1);
        state.key("LastIndex");
        state.uint64(keys + 1);
        for (int number = 0; number < keys; number++) {
            state.rawByte(2);
            state.value(
                    new DirEntryBuilder()
                            .key(Bytes.of(prefix + "/" + number))
                            .value(Bytes.of("value " + number))
                            .raftIndex(new RaftIndex(number + 1, number + 1))
                            .build(),
                    DirEntryCodec.INSTANCE);
        }
        byte[] bytes = state.toByteArray();
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try {
            ArchiveWriter.write(
                    new SnapshotMetaBuilder()
                            .version(1)
                            .id("2-1-1")
                            .index(keys + 1)
                            .term(2)
                            .size(bytes.length)
                            .build(),
                    out -> out.write(bytes),
                    Instant.EPOCH,
                    archive);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return archive.toByteArray();
    }
}

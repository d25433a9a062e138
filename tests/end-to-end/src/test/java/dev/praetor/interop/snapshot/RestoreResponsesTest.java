package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonNumber;
import dev.praetor.interop.agent.TestAgent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores valid and invalid snapshots in the recorded order and compares the responses with Consul 1.21.4's
 * (restore-answers.json). If a snapshot crashed Consul, the agent must reject it with the reason that Consul logged,
 * and keep its state.
 */
@Tag("slow")
final class RestoreResponsesTest {

    private static final String NOT_GZIP = "failed to decompress snapshot: Input is not in the .gz format.";

    /** No client matches the messages of Go's decompressor. */
    private static final Map<String, String> REWORDED = Map.of(
            "x-empty-body",
            NOT_GZIP,
            "x-not-gzip",
            NOT_GZIP,
            "x-plain-tar",
            NOT_GZIP,
            "x-trailing-garbage-after-gzip",
            "failed to read snapshot file: failed reading snapshot: Unexpected data after a valid .gz stream.");

    @TempDir
    private Path directory;

    @Test
    void devAgentRestoresLikeConsul() {
        try (TestAgent agent = TestAgent.dev(directory, Snapshots.WITHOUT_PEERING)) {
            assertRespondsAsRecorded(agent);
        }
    }

    @Test
    void durableServerRestoresLikeConsul() {
        try (TestAgent agent = TestAgent.durable(directory, Snapshots.WITHOUT_PEERING)) {
            assertRespondsAsRecorded(agent);
        }
    }

    private static void assertRespondsAsRecorded(TestAgent agent) {
        assertThat(agent.put("/v1/kv/kept", "1").body()).contains("true");
        Map<String, @Nullable Object> recorded =
                Snapshots.map(Snapshots.json(Snapshots.recorded("restore-answers.json")));
        int keys = 1;
        for (Map.Entry<String, @Nullable Object> each : recorded.entrySet()) {
            Map<String, @Nullable Object> consul = Snapshots.map(each.getValue());
            String before = agent.get("/v1/kv/?recurse").body();
            Snapshots.Response response = Snapshots.restore(agent.url(), archive(each.getKey()));
            if (consul.containsKey("server")) {
                assertThat(response.status()).as(each.getKey()).isEqualTo(500);
                assertThat(response.text()).as(each.getKey()).startsWith(reason(consul));
            } else {
                keys = number(consul, "kv_keys_after");
                assertThat(response.status()).as(each.getKey()).isEqualTo(number(consul, "status"));
                assertThat(response.text())
                        .as(each.getKey())
                        .isEqualTo(REWORDED.getOrDefault(each.getKey(), String.valueOf(consul.get("body"))));
            }
            assertThat(keys(agent)).as(each.getKey()).isEqualTo(keys);
            if (response.status() != 200) {
                assertThat(agent.get("/v1/kv/?recurse").body())
                        .as(each.getKey())
                        .isEqualTo(before);
            }
        }
    }

    /** Returns the error that Consul logged when it crashed, without the snapshot name. */
    private static String reason(Map<String, @Nullable Object> consul) {
        List<?> log = (List<?>) Objects.requireNonNull(consul.get("log"));
        String line = String.valueOf(log.getFirst());
        return line.replaceFirst(
                "^panic: failed to restore snapshot: failed to restore snapshot \\S+: ",
                "Raft error when restoring snapshot: failed to restore snapshot: ");
    }

    private static int number(Map<String, @Nullable Object> consul, String key) {
        return Integer.parseInt(((JsonNumber) Objects.requireNonNull(consul.get(key))).text());
    }

    private static int keys(TestAgent agent) {
        Object keys = Snapshots.json(Snapshots.get(agent.url(), "/v1/kv/?keys").body());
        return ((List<?>) Objects.requireNonNull(keys)).size();
    }

    /** Returns the named snapshot. An {@code x-} name describes a single modification to a valid snapshot. */
    private static byte[] archive(String name) {
        if (!name.startsWith("x-")) {
            return Snapshots.recorded(name + ".snap");
        }
        byte[] good = Snapshots.recorded("full-1.21.4.snap");
        Tar tar = Tar.of(good);
        byte[] state = tar.file("state.bin");
        String header = "\u0081\u00a9LastIndex\u00cd\u0001" + "4";
        return switch (name) {
            case "x-empty-body" -> new byte[0];
            case "x-not-gzip" -> latin1("this is not an archive");
            case "x-plain-tar" -> tar.bytes();
            case "x-missing-sums" -> tar.without("SHA256SUMS").archive();
            case "x-missing-meta" -> tar.without("meta.json").archive();
            case "x-extra-member" -> tar.with("note.txt", latin1("x")).archive();
            case "x-sums-only-meta" ->
                tar.with("SHA256SUMS", latin1(tar.sum("meta.json"))).archive();
            case "x-sums-unknown-file" -> sums(tar, "00  other\n");
            case "x-sums-bad-line" -> sums(tar, "not a line\n");
            case "x-bad-meta-json" -> meta(tar, "{\"Version\":1");
            case "x-tar-padded-to-10240" -> Tar.gzip(padded(tar.bytes()));
            case "x-trailing-garbage-after-gzip" -> join(good, latin1("garbage"));
            case "x-trailing-inside-gzip" -> Tar.gzip(join(tar.bytes(), new byte[100]));
            case "x-record-type-50" -> record(tar, 50);
            case "x-record-type-70" -> record(tar, 70);
            case "x-record-type-4" -> record(tar, 4);
            case "x-record-type-34" -> record(tar, 34);
            case "x-record-type-184-flag128" -> record(tar, 184);
            case "x-record-type-130-kvs-flag128" -> record(tar, 130);
            case "x-state-cut" -> state(tar, Arrays.copyOf(state, state.length - 1_000));
            case "x-state-empty" -> state(tar, new byte[0]);
            case "x-state-header-only" -> state(tar, latin1(header));
            case "x-order-sums-first" -> sumsFirst(tar).archive();
            case "x-size-wrong" -> meta(tar, tar.meta().replace("\"Size\":137814", "\"Size\":5"));
            case "x-version0" -> meta(tar, tar.meta().replace("\"Version\":1", "\"Version\":0"));
            case "x-version2" -> meta(tar, tar.meta().replace("\"Version\":1", "\"Version\":2"));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static byte[] sums(Tar tar, String more) {
        return tar.with("SHA256SUMS", latin1(tar.sum("meta.json") + tar.sum("state.bin") + more))
                .archive();
    }

    private static byte[] meta(Tar tar, String meta) {
        return tar.with("meta.json", latin1(meta)).withChecksums().archive();
    }

    /** Replaces the state and updates its checksum and size. */
    private static byte[] state(Tar tar, byte[] state) {
        String meta = tar.meta().replace("\"Size\":137814", "\"Size\":" + state.length);
        return meta(tar.with("state.bin", state), meta);
    }

    /** Appends an empty record of the given type. */
    private static byte[] record(Tar tar, int type) {
        return state(tar, join(tar.file("state.bin"), new byte[] {(byte) type, (byte) 0x80}));
    }

    private static Tar sumsFirst(Tar tar) {
        return new Tar(Map.of())
                .with("SHA256SUMS", tar.file("SHA256SUMS"))
                .with("meta.json", tar.file("meta.json"))
                .with("state.bin", tar.file("state.bin"));
    }

    /** Pads to a whole number of 20-block tar records. */
    private static byte[] padded(byte[] tar) {
        return Arrays.copyOf(tar, (tar.length + 10_239) / 10_240 * 10_240);
    }

    private static byte[] join(byte[] first, byte[] second) {
        byte[] joined = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, joined, first.length, second.length);
        return joined;
    }

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}

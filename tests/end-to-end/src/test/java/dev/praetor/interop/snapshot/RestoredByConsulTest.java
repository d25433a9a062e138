package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores a Consul snapshot into Praetor, saves it, and restores the result into a real Consul. Consul must then
 * respond as it does after restoring the original, even for features that Praetor does not implement. Needs
 * {@code CONSUL_BINARY}. The 1.21.4 snapshot is skipped for a Consul older than 1.21.
 */
@Tag("slow")
@Tag("consul")
final class RestoredByConsulTest {

    @TempDir
    private Path directory;

    private long restoreIndex;

    @Test
    void consulRestoresAPraetorSnapshot() {
        RealConsul executable = RealConsul.require();
        try (Consul consul = Consul.start(executable, directory)) {
            for (String release : consul.knownSnapshots()) {
                byte[] original = Snapshots.recorded(release + ".snap");
                List<String> paths = List.copyOf(
                        Snapshots.responses("full-1.21.4.expected.json").keySet());
                Map<String, @Nullable Object> expected = consul.responsesAfter(original, paths);

                Map<String, @Nullable Object> found = consul.responsesAfter(throughPraetor(original), paths);
                found.replaceAll((path, response) -> ConsulSnapshotsTest.withSavedIndexes(
                        ConsulSnapshotsTest.withoutOwnNode(response), expected.get(path), restoreIndex));
                if (release.equals("full-1.10.11")) {
                    // Unlike Consul, Praetor gives virtual IPs to the instances in a snapshot that predates them.
                    expected.replaceAll((_, response) -> ConsulSnapshotsTest.withoutVirtualIps(response));
                    found.replaceAll((_, response) -> ConsulSnapshotsTest.withoutVirtualIps(response));
                }
                // Praetor saves a bound gateway without its services, so Consul writes them again.
                for (Map<String, @Nullable Object> responses : List.of(expected, found)) {
                    if (responses.get("/v1/config/bound-api-gateway") instanceof List<?> gateways) {
                        gateways.forEach(gateway -> ((Map<?, ?>) gateway).remove("ModifyIndex"));
                    }
                }
                for (String path : paths) {
                    assertThat(found.get(path)).as("%s %s", release, path).isEqualTo(expected.get(path));
                }
            }
        }
    }

    /** Uses a new agent, because the features that one snapshot turns on would change the next. */
    private byte[] throughPraetor(byte[] snapshot) {
        try (TestAgent agent = TestAgent.dev(directory, Snapshots.WITHOUT_PEERING)) {
            assertThat(Snapshots.restore(agent.url(), snapshot).status()).isEqualTo(200);
            ConsulSnapshotsTest.awaitOwnNode(agent);
            restoreIndex = Snapshots.modifyIndex(agent.url(), "?recurse");
            return Snapshots.save(agent.url());
        }
    }

    /** A Consul agent in development mode. Closing it kills the process. */
    private record Consul(TestAgent agent, int minorRelease) implements AutoCloseable {

        private static final String NODE = "restorer";

        static Consul start(RealConsul executable, Path directory) {
            return new Consul(
                    TestAgent.start(executable, directory, List.of("-dev", "-node", NODE)), executable.minorRelease());
        }

        /** Returns the recorded snapshots from releases no newer than this Consul. */
        List<String> knownSnapshots() {
            if (minorRelease < 21) {
                System.err.println("SKIPPED: the archive of 1.21.4, as CONSUL_BINARY is a Consul 1." + minorRelease);
                return List.of("full-1.10.11");
            }
            return List.of("full-1.21.4", "full-1.10.11");
        }

        /** Restores a snapshot and returns the responses once they have stabilized. */
        Map<String, @Nullable Object> responsesAfter(byte[] archive, List<String> paths) {
            Snapshots.Response restored = Snapshots.restore(agent.url(), archive);
            assertThat(restored.status()).as(restored.text()).isEqualTo(200);
            Map<String, @Nullable Object> last = responses(paths);
            for (int same = 0; same < 3; ) {
                Map<String, @Nullable Object> now = responses(paths);
                same = now.equals(last) ? same + 1 : 0;
                last = now;
            }
            return last;
        }

        private Map<String, @Nullable Object> responses(List<String> paths) {
            Map<String, @Nullable Object> responses = new TreeMap<>();
            for (String path : paths) {
                responses.put(path, response(path));
            }
            return responses;
        }

        /**
         * Releases before 1.11 drop the connection for some proxies with custom configuration, even with their own
         * snapshots.
         */
        private @Nullable Object response(String path) {
            Snapshots.Response response;
            try {
                response = Snapshots.get(agent.url(), path);
            } catch (UncheckedIOException hungUp) {
                return "no answer";
            }
            return response.status() == 200
                    ? withoutOwnNode(Snapshots.normalize(path, Snapshots.json(response.body())))
                    : response.status() + response.text();
        }

        /** Removes Consul's own node, which it re-registers in several steps and at new indexes after a restore. */
        private static @Nullable Object withoutOwnNode(@Nullable Object value) {
            if (value instanceof Map<?, ?> response && response.get("Usage") instanceof Map<?, ?> datacenters) {
                datacenters.values().forEach(counts -> ((Map<?, ?>) counts).remove("Nodes"));
            }
            if (!(value instanceof List<?> list)) {
                return value;
            }
            List<@Nullable Object> others = new ArrayList<>(list);
            others.removeIf(item -> item instanceof Map<?, ?> row
                    && (NODE.equals(row.get("Node"))
                            || row.get("Node") instanceof Map<?, ?> node && NODE.equals(node.get("Node"))));
            return others;
        }

        @Override
        public void close() {
            agent.close();
        }
    }
}

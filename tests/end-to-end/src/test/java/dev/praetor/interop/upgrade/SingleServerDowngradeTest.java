package dev.praetor.interop.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Profile;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The previous release must read the files that this release's RocksDB writes. The server is alone, because one with
 * peers would hide a failure by copying their data.
 */
@Tag("slow")
final class SingleServerDowngradeTest {

    /** Enough for tables with many blocks, whose indexes can have another format than those of tiny tables. */
    private static final int WRITES = 300;

    private static final String KEYS = "/v1/kv/?recurse";
    private static final String HISTORY = "/v1/praetor/history?kind=key&limit=10000&since=0";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void keepsEveryKeyAndHistoryRecord() throws IOException {
        Profile.require("upgrade");
        Release previous = Release.previous(directory);
        try (TestAgent server = start(previous, WRITES)) {
            write(server, "previous");
            server.terminate();
        }
        List<Path> oldHistory = tables("history");
        try (TestAgent server = start(Release.current(), WRITES / 3)) {
            write(server, "snapshot");
            await().until(() -> !oldHistory.containsAll(tables("history")));
            server.kill();
        }
        try (TestAgent server = start(Release.current(), Integer.MAX_VALUE)) {
            write(server, "table");
            server.kill();
        }
        List<Path> oldLog = tables("consensus/log");
        String keys;
        String history;
        try (TestAgent server = start(Release.current(), Integer.MAX_VALUE)) {
            assertThat(tables("consensus/log")).anyMatch(table -> !oldLog.contains(table));
            write(server, "write-ahead-log");
            keys = server.get(KEYS).body();
            history = server.get(HISTORY).body();
            server.kill();
        }
        assertThat(keys.split("\"Key\"", -1)).hasSize(4 * WRITES + 1);
        assertThat(history.split("\"Op\"", -1)).hasSize(4 * WRITES + 1);

        try (TestAgent server = start(previous, Integer.MAX_VALUE)) {
            assertThat(server.get(KEYS).body()).isEqualTo(keys);
            assertThat(server.get(HISTORY).body()).isEqualTo(history);
            assertThat(server.log()).doesNotContain("discarding", "damaged");
        }
    }

    private TestAgent start(Release release, int snapshotThreshold) {
        return TestAgent.start(
                release.executable(),
                directory,
                List.of(
                        "-server",
                        "-bootstrap",
                        "-node=s1",
                        "-data-dir=" + directory.resolve("data"),
                        "-hcl=raft_snapshot_interval = \"200ms\" raft_snapshot_threshold = " + snapshotThreshold));
    }

    private static void write(TestAgent server, String prefix) {
        for (int key = 0; key < WRITES; key++) {
            String value = "%04d".formatted(key).repeat(128);
            assertThat(server.put("/v1/kv/" + prefix + "/" + key, value).body()).startsWith("true");
        }
    }

    private List<Path> tables(String database) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("data").resolve(database))) {
            return files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
    }
}

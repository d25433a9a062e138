package dev.praetor.interop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.MountingLauncher;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class FullDiskStartTest {
    @TempDir
    private Path directory;

    private static List<String> flags(Path data) {
        return List.of("-server", "-bootstrap", "-node=s1", "-data-dir=" + data);
    }

    @Test
    void aServerGivesUpItsHistoryToStartOnADiskWithoutAFreeBlock() throws IOException {
        Path saved = directory.resolve("saved");
        try (TestAgent server = TestAgent.start(directory, flags(saved))) {
            assertThat(server.put("/v1/kv/only", "copy").body()).isEqualTo("true");
            server.kill();
        }
        Path data = Files.createDirectory(directory.resolve("data"));
        String mount = ("mount -t tmpfs -o size=128m tmpfs %1$s && cp -a %2$s/. %1$s"
                        + " && { cat /dev/zero > %1$s/history/999999.sst || true; }")
                .formatted(data, saved);
        Path launcher = MountingLauncher.write(directory, mount, "");

        try (TestAgent server = TestAgent.start(launcher.toString(), directory, flags(data))) {
            assertThat(server.get("/v1/kv/only?raw").body()).isEqualTo("copy");
            assertThat(server.put("/v1/kv/next", "write").body()).isEqualTo("true");
            assertThat(server.log()).contains("the disk is nearly full");
        }
    }
}

package dev.praetor.interop.snapshot;

import static dev.praetor.interop.agent.OfflineCommands.export;
import static dev.praetor.interop.agent.OfflineCommands.repair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.Executable;
import dev.praetor.interop.agent.ExternalProgram;
import dev.praetor.interop.agent.Prerequisites;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code snapshot export} and {@code operator raft repair} on the files of a single server. */
@Tag("slow")
final class RecoveryCommandsTest {
    @TempDir
    private Path directory;

    private Path data() {
        return directory.resolve("data");
    }

    /** Without history, a server that waits for a repair has no database open. */
    private List<String> flags() {
        return List.of("-server", "-bootstrap", "-node=s1", "-data-dir=" + data(), "-hcl=history { enabled = false }");
    }

    private String shell(String script) {
        return ExternalProgram.run(directory, Map.of("PRAETOR", Executable.path()), "sh", "-ec", script);
    }

    private String fingerprint(String path) {
        return shell("find " + path + " -printf '%p %m %U %T@\\n' -type f -exec sha256sum {} + | sort");
    }

    private void writeAndKill() {
        try (TestAgent server = TestAgent.start(directory, flags())) {
            assertThat(server.put("/v1/kv/only", "copy").body()).isEqualTo("true");
            server.kill();
        }
    }

    private static void assertFails(ExternalProgram.Result result, String message) {
        assertThat(result.output()).contains(message);
        assertThat(result.status()).isEqualTo(1);
    }

    @Test
    void aForcedRepairKeepsTheOnlyCopyAndCanBeCanceled() throws IOException {
        writeAndKill();
        String all = fingerprint("data");
        String log = fingerprint("data/consensus/log");
        assertThat(repair(data()).assertSuccess()).contains("only copy", "Nothing was changed");
        assertThat(fingerprint("data")).isEqualTo(all);

        repair(data(), "-yes").assertSuccess();
        Path snapshot = directory.resolve("out.snap");
        try (TestAgent waiting = TestAgent.launch(directory, flags(), Map.of())) {
            await().until(() -> waiting.log().contains("an operator requests a repair"));
            assertFails(repair(data(), "-keep-data", "-yes"), "a running server is using");
            assertFails(export(data(), snapshot), "a running server is using");
            assertThat(snapshot).doesNotExist();
            waiting.kill();
        }
        assertThat(fingerprint("data/consensus/log")).isEqualTo(log);

        assertThat(repair(data(), "-keep-data", "-yes").assertSuccess()).contains("Cancel the requested repair");
        try (TestAgent server = TestAgent.start(directory, flags())) {
            assertThat(server.get("/v1/kv/only?raw").body()).isEqualTo("copy");
            // A server that could not create this file locks only its databases.
            Files.delete(data().resolve("server.lock"));
            assertFails(repair(data(), "-yes"), "a running server is using");
        }
    }

    @Test
    void exportsAKilledServerPrivatelyWithoutChangingIt() throws IOException {
        ExternalProgram.require("age");
        writeAndKill();
        String before = fingerprint("data");
        Path snapshot = directory.resolve("out.age");
        String key = shell("age-keygen -o key 2>/dev/null; age-keygen -y key").strip();
        export(data(), snapshot, "-recipient=" + key).assertSuccess();
        assertThat(shell("! \"$PRAETOR\" snapshot export data/consensus data/node-id"))
                .contains("is inside");
        assertThat(fingerprint("data")).isEqualTo(before);
        assertThat(shell("stat -c %a out.age*")).isEqualTo("600\n");

        assertFails(export(data().resolve("serf"), snapshot), "is not the data directory");
        shell("age -d -i key -o out.snap out.age");
        try (TestAgent other = TestAgent.dev(directory)) {
            assertThat(Snapshots.restore(other.url(), Files.readAllBytes(directory.resolve("out.snap")))
                            .status())
                    .isEqualTo(200);
            assertThat(other.get("/v1/kv/only?raw").body()).isEqualTo("copy");
        }

        assertThat(shell("\"$PRAETOR\" snapshot export data - 2>messages | \"$PRAETOR\" snapshot decode -"))
                .contains("\"Key\":\"only\"");
        assertThat(directory.resolve("messages")).content().contains("Exported snapshot to index");
        assertThat(shell("! \"$PRAETOR\" snapshot export data - >/dev/full"))
                .contains("cannot write to standard output");
        assertThat(directory.resolve("-")).doesNotExist();

        shell("truncate -s 1000 data/consensus/log/*.log");
        assertFails(export(data(), snapshot), "choose another name");
        ExternalProgram.Result damaged = export(data(), directory.resolve("partial.snap"));
        assertThat(damaged.output()).contains("it had reached entry", "Exported incomplete snapshot");
        assertThat(damaged.status()).isEqualTo(2);
    }

    @Test
    void rootLeavesNoFileOfItsOwnAndNeedsNeitherWriteAccessNorANetwork() {
        Prerequisites.assume(
                shell("unshare -mn true || echo denied").isEmpty(), "needs root on a machine that allows containers");
        writeAndKill();
        shell("chown -R 4242:4243 data");
        assertThat(shell("""
            unshare -mn sh -ec 'mount -o bind,ro data data; "$PRAETOR" snapshot export data out.snap'
            "$PRAETOR" snapshot decode out.snap
            """)).contains("\"Key\":\"only\"");
        repair(data(), "-yes").assertSuccess();
        assertThat(data().resolve("consensus/repair")).exists();
        assertThat(shell("find data ! -uid 4242 -o ! -gid 4243")).isEmpty();
    }
}

package dev.praetor.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.protocol.snapshot.BackupPlan;
import dev.praetor.protocol.snapshot.LocalDestination;
import dev.praetor.protocol.snapshot.Recipients;
import dev.praetor.protocol.snapshot.SavedSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedBackupsTest {

    private static final String KEY = "age1x39yzk9654cp267nu07h2lne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud";
    private static final Recipients RECIPIENTS = new Recipients(List.of(KEY));
    private static final BackupPlan PLAN = new BackupPlan(Duration.ofHours(1), 2, List.of(), RECIPIENTS);
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    @TempDir
    private Path directory;

    @Test
    void encryptsTheTemporaryFileAsTheSnapshotIsWritten() {
        LocalDestination local = new LocalDestination(directory);
        SavedSnapshot.Archive failing = out -> {
            out.write("s3cr3t".repeat(100_000).getBytes(StandardCharsets.UTF_8));
            assertThat(Files.readString(directory.resolve(local.list().getFirst()), StandardCharsets.ISO_8859_1))
                    .startsWith("age-encryption.org/v1\n")
                    .hasSizeGreaterThan(400_000)
                    .doesNotContain("s3cr3t");
            throw new IOException("cut short");
        };

        assertThat(BackupAttempt.run(local, failing, () -> "production", NOW, PLAN)
                        .error())
                .endsWith("cut short");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void retentionCountsBothKindsOfFile() throws IOException {
        for (String name : List.of(
                "consul-1500000000000539296.snap",
                "consul-1600000000000539296.snap.age",
                "consul-1700000000000539296.snap")) {
            Files.createFile(directory.resolve(name));
        }
        LocalDestination local = new LocalDestination(directory);
        BackupAttempt.run(local, _ -> {}, () -> "production", NOW, PLAN);

        assertThat(local.list())
                .containsExactlyInAnyOrder("consul-1700000000000539296.snap", "consul-1800000000000539296.snap.age");
    }

    /** The second key has a valid checksum, but is the point zero, whose shared secret everyone knows. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                KEY + "x",
                "age1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq5cu47z",
                "",
                "ssh-ed25519 S3CR3T",
                "AGE-SECRET-KEY-1S3CR3T",
                KEY + "\nAGE-SECRET-KEY-1S3CR3T"
            })
    void rejectsAnUnusableKeyWithoutQuotingSecrets(String key) {
        assertThatThrownBy(() -> new Recipients(List.of(KEY, key)))
                .hasMessageStartingWith("key 2 ")
                .hasMessageNotContaining("S3CR3T")
                .hasNoCause();
    }
}

package dev.praetor.agent.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** config.md 8.3 and section 2, server_rejoin_age_max. */
class DataDirectoryTest {

    private static final Duration WEEK = Duration.ofDays(7);
    private static final String ID = "11111111-2222-3333-4444-555555555555";
    private static final String GENERATED = "60707c5c-93a3-5790-6fe1-18861b0fb271";

    @TempDir
    Path parent;

    @Test
    void isAccessibleOnlyToItsOwner() throws StartException, IOException {
        Path directory = parent.resolve("a/b");
        DataDirectory.open(directory).nodeId("", GENERATED);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
                .isEqualTo("rwx------");
        Path id = directory.resolve("node-id");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(id)))
                .isEqualTo("rw-------");
        assertThat(Files.size(id)).isEqualTo(36);
    }

    @Test
    void keepsItsNodeId() throws StartException {
        String created = DataDirectory.open(parent).nodeId("", GENERATED);
        assertThat(DataDirectory.open(parent).nodeId("", GENERATED)).isEqualTo(created);
        assertThat(DataDirectory.open(parent).nodeId(ID, GENERATED)).isEqualTo(ID);
        assertThat(DataDirectory.open(parent).nodeId("", GENERATED)).isEqualTo(ID);
    }

    @Test
    void recoversANodeIdThatIsEmptyOrRepeated() throws StartException, IOException {
        Path file = parent.resolve("node-id");
        for (String empty : List.of("", "\n", "\0".repeat(36))) {
            Files.writeString(file, empty);
            assertThat(DataDirectory.open(parent).nodeId("", GENERATED)).isEqualTo(GENERATED);
            assertThat(file).hasContent(GENERATED);
        }
        for (String repeated : List.of(ID + ID, ID + "\n" + ID + "\n")) {
            Files.writeString(file, repeated);
            assertThat(DataDirectory.open(parent).nodeId("", GENERATED)).isEqualTo(ID);
        }
    }

    @Test
    void namesANodeIdFileThatCannotBeRecovered() throws IOException {
        Path file = parent.resolve("node-id");
        for (String damaged : List.of(ID.substring(0, 20), ID + "\n" + GENERATED, "Á" + ID.substring(1))) {
            Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);
            assertThatThrownBy(() -> DataDirectory.open(parent).nodeId("", GENERATED))
                    .hasMessageContaining(file + "; write the node's ID into the file, or delete the file");
        }

        Files.writeString(file, "");
        Files.createDirectory(parent.resolve("consensus"));
        assertThatThrownBy(() -> DataDirectory.open(parent).nodeId("", GENERATED))
                .hasMessageContaining(file + "; write this server's ID into the file");
        assertThat(file).isEmptyFile();
    }

    @Test
    void usesTheModificationTimeOfDamagedServerMetadata() throws StartException, IOException {
        DataDirectory directory = DataDirectory.open(parent);
        Path file = parent.resolve("server_metadata.json");
        long weekLater = 1_000_000 + WEEK.toSeconds();
        for (String damaged : List.of("", "{\"last_se", "{\"last_seen_unix\":1000000}".repeat(2))) {
            Files.writeString(file, damaged);
            Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(1_000_000)));
            assertThatThrownBy(() -> directory.checkLastSeen(weekLater + 1, WEEK, "168h0m0s"))
                    .hasMessageContaining("server_rejoin_age_max");

            directory.checkLastSeen(weekLater, WEEK, "168h0m0s");
            assertThat(file).hasContent("{\"last_seen_unix\":" + weekLater + "}");
        }
    }

    @Test
    void rejectsInvalidUuids() {
        assertThatThrownBy(() -> NodeId.validate("12"))
                .hasMessage("failed to setup node ID: specified NodeID is invalid: uuid string is wrong length");
        assertThatThrownBy(() -> NodeId.validate(ID.replace('-', '0')))
                .hasMessage("failed to setup node ID: specified NodeID is invalid: uuid is improperly formatted");
        assertThatThrownBy(() -> NodeId.validate(ID.substring(0, 35) + "g"))
                .hasMessage(
                        "failed to setup node ID: specified NodeID is invalid: encoding/hex: invalid byte: U+0067 'g'");
    }

    @Test
    void reportsADirectoryThatCannotBeCreated() throws IOException {
        Path file = Files.createFile(parent.resolve("f"));
        assertThatThrownBy(() -> DataDirectory.open(file.resolve("x/y")))
                .hasMessage("failed to setup node ID: mkdir " + file + ": not a directory");
    }

    @Test
    void rejectsAServerThatWasOfflineTooLong() throws StartException, IOException {
        DataDirectory directory = DataDirectory.open(parent);
        directory.checkLastSeen(1_000_000, WEEK, "168h0m0s");
        assertThat(Files.readString(parent.resolve("server_metadata.json"))).isEqualTo("{\"last_seen_unix\":1000000}");
        long weekLater = 1_000_000 + WEEK.toSeconds();
        assertThatThrownBy(() -> directory.checkLastSeen(weekLater + 1, WEEK, "168h0m0s"))
                .hasMessageStartingWith("refusing to rejoin cluster because server has been offline for more than the"
                        + " configured server_rejoin_age_max (168h0m0s) - if this is the only server")
                .hasMessageContaining("delete " + parent.resolve("server_metadata.json"))
                .hasMessageNotContaining("wiping");
        assertThatCode(() -> directory.checkLastSeen(weekLater, WEEK, "168h0m0s"))
                .doesNotThrowAnyException();
    }

    @Test
    void aStartWithTheClockBehindKeepsTheLastSeenTime() throws StartException {
        DataDirectory directory = DataDirectory.open(parent);
        directory.checkLastSeen(1_000_000, WEEK, "168h0m0s");
        directory.checkLastSeen(5, WEEK, "168h0m0s");
        assertThat(parent.resolve("server_metadata.json")).hasContent("{\"last_seen_unix\":1000000}");
    }
}

package dev.praetor.cli.command.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.CommandLine;
import dev.praetor.cli.FakeAgent;
import dev.praetor.cli.terminal.Terminal;
import dev.praetor.model.snapshot.SnapshotMeta;
import dev.praetor.state.snapshot.archive.ArchiveReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the offline snapshot commands on a Consul 1.21.4 snapshot and compares their output with Consul's (cli.md 2.5).
 */
class SnapshotCommandsTest {

    @TempDir
    private Path directory;

    private String archive = "";

    private record Result(int exit, String out, String error) {}

    @BeforeEach
    void copy() throws IOException {
        Path file = directory.resolve("full.snap");
        Files.write(file, resource("full-1.21.4.snap"));
        archive = file.toString();
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = SnapshotCommandsTest.class.getResourceAsStream("/snapshots/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        }
    }

    private static String text(String name) throws IOException {
        return new String(resource(name), StandardCharsets.UTF_8);
    }

    private static Result run(String command, String... arguments) {
        return pipe(new byte[0], command, arguments);
    }

    private static Result pipe(byte[] input, String command, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream error = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new ByteArrayInputStream(input),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(error, true, StandardCharsets.UTF_8),
                Map.of());
        int exit = CommandLine.run(
                Stream.concat(Stream.of("snapshot", command), Stream.of(arguments))
                        .toList(),
                terminal);
        return new Result(exit, out.toString(StandardCharsets.UTF_8), error.toString(StandardCharsets.UTF_8));
    }

    private static Result inspect(String... arguments) {
        return run("inspect", arguments);
    }

    @Test
    void inspectMatchesConsulOutput() throws IOException {
        assertThat(inspect(archive)).isEqualTo(new Result(0, text("inspect.txt"), ""));
        assertThat(inspect("-format=json", "-kvdetails", archive))
                .isEqualTo(new Result(0, text("inspect-keys.json"), ""));
        assertThat(inspect("-kvdetails", "-kvdepth", "1", "-kvfilter", "a", archive))
                .isEqualTo(new Result(0, text("inspect-a.txt"), ""));
    }

    @Test
    void inspectReadsAnUnpackedStateWithTheMetadataBesideIt() throws IOException {
        Path state = directory.resolve("state.bin");
        Path meta = directory.resolve("meta.json");
        ArchiveReader.Contents contents = ArchiveReader.read(
                new ByteArrayInputStream(resource("full-1.21.4.snap")), in -> Files.write(state, in.readAllBytes()));
        assertThat(inspect(state.toString()).error())
                .isEqualTo("Error reading meta.json from internal snapshot dir: open " + meta
                        + ": no such file or directory\n");
        Files.writeString(meta, "{");
        assertThat(inspect(state.toString()).error()).startsWith("Error parsing meta.json from internal snapshot dir");

        // Consul adds a CRC to the metadata in its data directory.
        SnapshotMeta known = contents.meta();
        Files.writeString(meta, """
            {"Version": 1, "ID": "%s", "Index": %d, "Term": %d, "Size": %d, "CRC": "AAAAAAAAAAA="}
            """.formatted(known.id(), known.index(), known.term(), known.size()));
        assertThat(inspect(state.toString())).isEqualTo(new Result(0, text("inspect.txt"), ""));
    }

    @Test
    void formatsSizesWithAtMostOneDecimal() {
        assertThat(List.of(0L, 1L, 1023L, 1024L, 1025L, 1536L, 10_000_000L, 5L << 30))
                .extracting(InspectReport::size)
                .containsExactly("0", "1B", "1023B", "1KB", "1KB", "1.5KB", "9.5MB", "5GB");
    }

    @Test
    void inspectReportsErrors() throws IOException {
        assertThat(inspect()).isEqualTo(new Result(1, "", "Missing FILE argument\n"));
        assertThat(inspect("a", "b")).isEqualTo(new Result(1, "", "Too many arguments (expected 1, got 2)\n"));
        assertThat(inspect("/no/such"))
                .isEqualTo(
                        new Result(1, "", "Error opening snapshot file: open /no/such: no such file or directory\n"));
        assertThat(inspect(directory.toString()))
                .isEqualTo(new Result(
                        1,
                        "",
                        "Error reading snapshot: failed to decompress snapshot: read " + directory
                                + ": is a directory\n"));
        assertThat(inspect("-format=xml", archive))
                .isEqualTo(new Result(1, "", "Error outputting enhanced snapshot data: Unknown format: xml\n"));
        assertThat(inspect(""))
                .isEqualTo(new Result(1, "", "Error opening snapshot file: open : no such file or directory\n"));
        assertThat(inspectTruncated(9_000))
                .isEqualTo(
                        "Error reading snapshot: failed to read snapshot file: failed to read or write snapshot data:"
                                + " unexpected EOF\n");
        assertThat(inspectTruncated(300)).endsWith("file: failed to read snapshot metadata: unexpected EOF\n");
        assertThat(inspectTruncated(18_660))
                .isEqualTo("Error reading snapshot: failed to read snapshot file: failed reading snapshot: unexpected"
                        + " EOF\n");
    }

    /** Returns the error for the snapshot truncated to {@code length} bytes. */
    private String inspectTruncated(int length) throws IOException {
        Path file = directory.resolve("cut.snap");
        Files.write(file, Arrays.copyOf(resource("full-1.21.4.snap"), length));
        return inspect(file.toString()).error();
    }

    @Test
    void decodePrintsEveryRecord() {
        Result result = run("decode", archive);
        assertThat(result.exit()).isZero();
        List<String> lines = result.out().lines().toList();
        assertThat(lines).hasSize(219);
        assertThat(lines.getFirst())
                .startsWith("{\"Data\":{\"Version\":1,\"ID\":\"2-308-1795249658517\",\"Index\":308,\"Term\":2,")
                .endsWith("\"Size\":137814},\"Type\":\"SnapshotHeader\"}");
        assertThat(lines)
                .contains("{\"Data\":{\"LockIndex\":0,\"Key\":\"a/b\",\"Flags\":18446744073709551615,"
                        + "\"Value\":\"aGVsbG8=\",\"CreateIndex\":43,\"ModifyIndex\":43},\"Type\":\"KVS\"}")
                .contains("{\"Data\":{\"Key\":\"acl-auth-methods\",\"Value\":154},\"Type\":\"Index\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inspect", "decode"})
    void readsStandardInputLikeAFile(String command) throws IOException {
        byte[] whole = resource("full-1.21.4.snap");

        assertThat(pipe(whole, command, "-"))
                .isEqualTo(new Result(0, run(command, archive).out(), ""));
        assertThat(pipe(Arrays.copyOf(whole, whole.length - 1), command, "-").exit())
                .isEqualTo(1);
        assertThat(run(command, "-"))
                .isEqualTo(new Result(1, "", "Error opening snapshot file: standard input is empty\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"age-encryption.org/v1\n", "\n-----BEGIN AGE ENCRYPTED FILE-----\n"})
    void printsTheCommandForAnEncryptedFile(String start) throws IOException {
        Path file = Files.writeString(directory.resolve("a.age"), start);

        for (String command : List.of("inspect", "decode")) {
            assertThat(run(command, file.toString()).error())
                    .contains(file + " is encrypted")
                    .endsWith(" | praetor snapshot " + command + " -\n");
            assertThat(pipe(Files.readAllBytes(file), command, "-").error())
                    .contains("standard input is encrypted", "age -d -i KEY FILE |");
        }
    }

    @Test
    void encryptedSaveKeepsThePreviousFileIfAKeyOrTheDownloadIsInvalid() throws IOException {
        try (FakeAgent agent = new FakeAgent()) {
            agent.respond("GET /v1/snapshot", "this is not a snapshot");
            String address = "-http-addr=" + agent.address();
            String recipient = "-recipient=age1x39yzk9654cp267nu07h2lne5wmg2vpnl7qgtkugk7pasxtc4exs9x55ud";

            assertThat(run("save", address, recipient, archive))
                    .isEqualTo(new Result(
                            1,
                            "",
                            "Error saving snapshot: failed to decompress snapshot: Input is not in the .gz format.\n"));
            assertThat(run("save", address, "-recipient=", archive).error()).startsWith("Invalid -recipient: key 1 ");
        }
        assertThat(directory.toFile().list()).containsExactly("full.snap");
        assertThat(Path.of(archive)).hasBinaryContent(resource("full-1.21.4.snap"));
    }
}

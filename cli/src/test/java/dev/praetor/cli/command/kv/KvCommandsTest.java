package dev.praetor.cli.command.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.cli.FakeAgent;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the {@code kv} commands handle input files, including malformed ones. */
class KvCommandsTest {

    private static final String EXPORT = "[{\"key\": \"shop/ö\", \"flags\": 0, \"value\": \"eA==\"}]";

    private final FakeAgent agent =
            new FakeAgent().respond("PUT /v1/kv/k", "true").respond("PUT /v1/kv/shop/%C3%B6", "true");

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        agent.close();
    }

    private String file(String text, Charset charset) throws IOException {
        return "@" + Files.write(directory.resolve("file"), text.getBytes(charset));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aGFsbG8", "aGFsbG8=", "aGFs\r\nbG8\r\n", "\ufeffaGFsbG8=\n"})
    void putAcceptsCommonBase64Variants(String text) throws IOException {
        assertThat(agent.run("kv", "put", "-base64", "k", file(text, StandardCharsets.UTF_8))
                        .code())
                .isZero();
        assertThat(agent.requests()).containsExactly("PUT /v1/kv/k hallo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"not base64!", "aGFsb", "aGFsbG8=x"})
    void putWritesNothingWhenItCannotReadBase64(String text) {
        FakeAgent.CommandResult result = agent.run("kv", "put", "-base64", "k", text);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.error()).startsWith("Error! Cannot base 64 decode data: illegal base64 data at input byte ");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void putWritesFileContentsUnchanged() throws IOException {
        agent.run("kv", "put", "k", file("\ufeffa\r\n", StandardCharsets.UTF_8));
        assertThat(agent.requests()).containsExactly("PUT /v1/kv/k \ufeffa\r\n");
    }

    @Test
    void putRejectsInvalidFileNames() {
        FakeAgent.CommandResult result = agent.run("kv", "put", "k", "@a\0b");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.error()).isEqualTo("Error! Invalid file name: a\0b\n");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void importReadsUtf16AndByteOrderMarks() throws IOException {
        for (Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE}) {
            assertThat(agent.run("kv", "import", file("\ufeff" + EXPORT, charset))
                            .error())
                    .isEmpty();
            assertThat(agent.lastRequest()).isEqualTo("PUT /v1/kv/shop/%C3%B6 x");
        }
        FakeAgent.CommandResult rejected = agent.run("kv", "import", file(EXPORT, StandardCharsets.ISO_8859_1));
        assertThat(rejected.code()).isEqualTo(1);
        assertThat(rejected.error()).startsWith("Cannot unmarshal data: line 1, column 16: the byte 0xf6 is not UTF-8");
        assertThat(agent.requests()).hasSize(2);
    }

    @Test
    void importReportsTheLocationOfASyntaxError() throws IOException {
        String text = EXPORT.replace("},", "}").replace("}]", "},\n]");
        assertThat(agent.run("kv", "import", file(text, StandardCharsets.UTF_8)).error())
                .isEqualTo("Cannot unmarshal data: invalid character ']' looking for beginning of value"
                        + " (line 2, column 1)\n");
    }

    @Test
    void importWritesAllOrNothing() {
        FakeAgent.CommandResult result = agent.run(
                "kv", "import", "[{\"key\": \"k\", \"value\": \"eA==\"}, {\"key\": \"bad\", \"value\": \"***\"}]");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.error())
                .isEqualTo("Error base 64 decoding value for key bad: illegal base64 data at input byte 0\n");
        assertThat(agent.requests()).isEmpty();
    }

    @Test
    void getListsTheKeysOfAllLevels() {
        agent.respond("GET /v1/kv/foo", "[\"foo/bar\", \"foo/bar/baz\"]");
        assertThat(agent.run("kv", "get", "-keys", "-recurse", "foo").out()).isEqualTo("foo/bar\nfoo/bar/baz\n");
        agent.run("kv", "get", "-keys", "foo");
        assertThat(agent.requests()).containsExactly("GET /v1/kv/foo?keys=", "GET /v1/kv/foo?keys=&separator=%2F");
    }

    @Test
    void printsOnlyTheAgentsSizeErrorWhenPiped() {
        agent.respond("PUT /v1/kv/k", 413, "Request body(9 bytes) too large, max size: 8 bytes.");
        assertThat(agent.run("kv", "put", "k", "123456789").error())
                .isEqualTo("Error! Failed writing data: Unexpected response code: 413 (Request body(9 bytes) too large,"
                        + " max size: 8 bytes.)\n");
    }

    @Test
    void deleteEscapesDotSegments() {
        agent.run("kv", "delete", "-recurse", "a/..");
        assertThat(agent.requests()).containsExactly("DELETE /v1/kv/a/%2E%2E?recurse=");
    }
}

package dev.praetor.agent.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Serving files from {@code ui_config.dir}, verified against Consul 1.21.4. */
class DirectorySiteTest {

    @TempDir
    Path directory;

    private DirectorySite site;
    private Path uiDirectory;

    @BeforeEach
    void fill() throws Exception {
        Files.writeString(directory.resolve("secret"), "secret");
        uiDirectory = Files.createDirectories(directory.resolve("page"));
        Files.createDirectories(uiDirectory.resolve("assets/empty"));
        Files.createDirectories(uiDirectory.resolve("guide"));
        Files.writeString(uiDirectory.resolve("index.html"), "document");
        Files.writeString(uiDirectory.resolve("a b"), "file");
        Files.writeString(uiDirectory.resolve("guide/index.html"), "guide {{.ContentPath}}");
        Files.createSymbolicLink(uiDirectory.resolve("link"), directory.resolve("secret"));
        RuntimeConfig config = TestPage.config("");
        site = new DirectorySite(uiDirectory, new IndexHtml(config, config.ui(), config.get(AclKeys.ENABLED)));
    }

    private String find(String path) throws IOException {
        return switch (site.find(PageAddress.of(path))) {
            case UiLookup.InMemory(PageFile file, boolean immutable) ->
                new String(file.plain().bytes(), StandardCharsets.UTF_8) + (immutable ? "!" : "");
            case UiLookup.Directory(String name) -> "-> " + name + "/";
            case UiLookup.Large large -> "large";
            case UiLookup.NotFound nothing -> "none";
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        '' | document
        dc1/services | document
        a b | file
        ./x/../a b | file
        assets/none | none
        assets/empty/ | none
        guide | -> guide/
        guide/ | guide {{.ContentPath}}
        ../secret | document
        x/../../secret | document
        /../../secret/ | document
        link | secret
        """)
    void servesFilesAndFallsBackToIndexHtml(String path, String expected) throws IOException {
        assertThat(find(path)).isEqualTo(expected);
    }

    @Test
    void invalidFileNamesFallBackToIndexHtml() throws IOException {
        assertThat(find("a\0b")).isEqualTo("document");
    }

    @Test
    void reloadsAChangedFile() throws IOException {
        assertThat(find("a b")).isEqualTo("file");
        Files.writeString(uiDirectory.resolve("a b"), "another");
        assertThat(find("a b")).isEqualTo("another");
    }

    @Test
    void aDirectoryWithoutIndexHtmlServesOnlyItsFiles() throws IOException {
        Files.delete(uiDirectory.resolve("index.html"));
        assertThat(find("a b")).isEqualTo("file");
        assertThat(find("")).isEqualTo("none");
        assertThat(find("dc1/services")).isEqualTo("none");
    }
}

package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.TestAgent;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the packaged binary serves the built-in web UI or a custom UI. */
class WebUiServedTest {

    private static final Pattern SCRIPT = Pattern.compile("src=\"\\./(assets/[^\"]+\\.js)\"");
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    /**
     * @param headers alternating names and values
     */
    private static HttpResponse<byte[]> get(TestAgent agent, String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(agent.url() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static String header(HttpResponse<byte[]> response, String name) {
        return String.join("|", response.headers().allValues(name));
    }

    @Test
    void servesTheBuiltInUi() throws Exception {
        String settings = "ui_config { dashboard_url_templates { service = \"http://127.0.0.1/\\\"><b>\" } }"
                + " http_config { response_headers { X-Frame-Options = \"SAMEORIGIN\" } }";
        try (TestAgent agent =
                TestAgent.start(directory, List.of("-dev", "-node", "it's \"here\"", "-hcl", settings))) {
            HttpResponse<byte[]> document = get(agent, "/ui/dc1/services/web/instances?status=critical");
            assertThat(document.statusCode()).isEqualTo(200);
            assertThat(header(document, "Content-Type")).isEqualTo("text/html; charset=utf-8");
            assertThat(header(document, "Content-Security-Policy")).startsWith("default-src 'none'");
            assertThat(header(document, "X-Frame-Options")).isEqualTo("SAMEORIGIN");
            assertThat(text(document))
                    .contains("<base href=\"/ui/\" />")
                    .contains("&quot;node&quot;:&quot;it's \\&quot;here\\&quot;&quot;")
                    .contains("http://127.0.0.1/\\&quot;\\u003e\\u003cb\\u003e")
                    .doesNotContain("<b>");
            assertThat(get(agent, "/ui/", "If-None-Match", header(document, "ETag"))
                            .statusCode())
                    .isEqualTo(304);

            Matcher script = SCRIPT.matcher(text(document));
            assertThat(script.find()).isTrue();
            assertServesScript(agent, "/ui/" + script.group(1));
            assertThat(get(agent, "/ui/assets/none.js").statusCode()).isEqualTo(404);
        }
    }

    private static void assertServesScript(TestAgent agent, String path) throws Exception {
        HttpResponse<byte[]> uncompressed = get(agent, path);
        assertThat(header(uncompressed, "Content-Type")).isEqualTo("text/javascript; charset=utf-8");
        assertThat(header(uncompressed, "Cache-Control")).contains("immutable");
        HttpResponse<byte[]> compressed = get(agent, path, "Accept-Encoding", "gzip");
        assertThat(header(compressed, "Content-Encoding")).isEqualTo("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes())
                .isEqualTo(uncompressed.body());
    }

    @Test
    void servesACustomUiAtAnotherPath() throws Exception {
        Path uiDirectory = Files.createDirectory(directory.resolve("page"));
        Files.writeString(uiDirectory.resolve("index.html"), "own page at {{.ContentPath}}");
        List<String> flags = List.of("-dev", "-ui-dir", uiDirectory.toString(), "-ui-content-path", "tools/consul");
        try (TestAgent agent = TestAgent.start(directory, flags)) {
            assertThat(header(get(agent, "/"), "Location")).isEqualTo("/tools/consul/");
            HttpResponse<byte[]> document = get(agent, "/tools/consul/dc1/services");
            assertThat(text(document)).isEqualTo("own page at /tools/consul/");
            assertThat(header(document, "Content-Security-Policy")).isEmpty();
            assertThat(get(agent, "/ui/").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void servesNoUiWhenDisabled() throws Exception {
        try (TestAgent agent = TestAgent.start(directory, List.of("-dev", "-ui=false"))) {
            assertThat(text(get(agent, "/"))).startsWith("Consul Agent: UI disabled.");
            assertThat(get(agent, "/ui/").statusCode()).isEqualTo(404);
        }
    }
}

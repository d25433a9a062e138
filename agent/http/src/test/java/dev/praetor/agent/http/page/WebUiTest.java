package dev.praetor.agent.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.http.Response;
import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the web UI over HTTP. Statuses and redirects match Consul 1.21.4, except as noted in divergence.md. */
class WebUiTest {

    private static final String SCRIPT = "/ui/assets/index-Pr4et0r1.js";

    @TempDir
    Path directory;

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static String header(HttpResponse<byte[]> response, String name) {
        return String.join("|", response.headers().allValues(name));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/ui/", "/ui/index.html", "/ui/dc1/services/web/instances?filter=a", "/ui/x%2f..%2f..%2f..%2fy"})
    void servesIndexHtmlForEveryUiRoute(String path) throws Exception {
        try (TestPage page = new TestPage("")) {
            HttpResponse<byte[]> response = page.get(path);
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(header(response, "Content-Type")).isEqualTo("text/html; charset=utf-8");
            assertThat(header(response, "Cache-Control")).isEqualTo("no-cache");
            assertThat(text(response)).contains("<base href=\"/ui/\">", "&quot;datacenter&quot;:&quot;dc1&quot;");
        }
    }

    @Test
    void redirectsTheRootToTheUi() throws Exception {
        try (TestPage page = new TestPage("ui_config { content_path = \"x/y\" }")) {
            assertThat(header(page.get("/?a=b"), "Location")).isEqualTo("/x/y/");
            assertThat(page.get("/x/y").statusCode()).isEqualTo(307);
            assertThat(text(page.get("/x/y/"))).contains("<base href=\"/x/y/\">");
            assertThat(page.get("/ui/").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void anUnusableContentPathFallsBackToTheDefault() throws Exception {
        try (TestPage page = new TestPage("ui_config { content_path = \"/\" }")) {
            assertThat(header(page.get("/"), "Location")).isEqualTo("/ui/");
            assertThat(text(page.get("/ui/"))).contains("<base href=\"/ui/\">");
        }
    }

    @Test
    void isNotServedWhenDisabled() throws Exception {
        try (TestPage page = new TestPage("ui_config { enabled = false }")) {
            assertThat(text(page.get("/"))).startsWith("Consul Agent: UI disabled.");
            assertThat(page.get("/ui/").statusCode()).isEqualTo(404);
            assertThat(page.get("/robots.txt").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void disallowsCrawlers() throws Exception {
        try (TestPage page = new TestPage("")) {
            assertThat(text(page.get("/robots.txt"))).endsWith("User-agent: *\nDisallow: /\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"index-Pr4et0r1.js,'public, max-age=31536000, immutable'", "new-icon.svg,no-cache"})
    void marksHashedAssetsAsImmutable(String file, String cacheControl) throws Exception {
        try (TestPage page = new TestPage("")) {
            assertThat(header(page.get("/ui/assets/" + file), "Cache-Control")).isEqualTo(cacheControl);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ui/assets/", "/ui/assets/none.js", "/ui/assets/compiled-metrics-providers.js"})
    void returnsNotFoundForAMissingAsset(String path) throws Exception {
        try (TestPage page = new TestPage("")) {
            assertThat(page.get(path).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void returnsNotModifiedForAMatchingEtag() throws Exception {
        try (TestPage page = new TestPage("")) {
            String tag = header(page.get(SCRIPT), "ETag");
            assertThat(tag).matches("\"[A-Za-z0-9_-]+\"");
            for (String etags : List.of(tag, "W/" + tag, "\"x\", " + tag, "*")) {
                HttpResponse<byte[]> response = page.get(SCRIPT, "If-None-Match", etags);
                assertThat(response.statusCode()).as(etags).isEqualTo(304);
                assertThat(header(response, "ETag")).isEqualTo(tag);
                assertThat(header(response, "Content-Length")).isEmpty();
            }
            assertThat(page.get(SCRIPT, "If-None-Match", "\"x\"").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void compressesWhenGzipIsAccepted() throws Exception {
        try (TestPage page = new TestPage("")) {
            HttpResponse<byte[]> uncompressed = page.get(SCRIPT);
            HttpResponse<byte[]> compressed = page.get(SCRIPT, "Accept-Encoding", "br, gzip");
            assertThat(header(compressed, "Content-Encoding")).isEqualTo("gzip");
            assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes())
                    .isEqualTo(uncompressed.body());
            assertThat(header(uncompressed, "Content-Encoding")).isEmpty();
            assertThat(header(uncompressed, "Vary")).isEqualTo("Accept-Encoding");
            assertThat(header(compressed, "Vary")).isEqualTo("Accept-Encoding");
            assertThat(header(compressed, "ETag")).isNotEqualTo(header(uncompressed, "ETag"));
        }
    }

    @Test
    void treatsOtherMethodsAsGet() throws Exception {
        try (TestPage page = new TestPage("")) {
            byte[] document = page.get("/ui/").body();
            for (String method : List.of("POST", "PUT", "DELETE", "OPTIONS")) {
                assertThat(page.call(method, "/ui/").body()).as(method).isEqualTo(document);
            }
            HttpResponse<byte[]> head = page.call("HEAD", "/ui/");
            assertThat(head.body()).isEmpty();
            assertThat(header(head, "Content-Length")).isEqualTo(String.valueOf(document.length));
        }
    }

    @Test
    void setsRestrictiveSecurityHeaders() throws Exception {
        try (TestPage page = new TestPage("")) {
            HttpResponse<byte[]> response = page.get("/ui/");
            assertThat(header(response, "Content-Security-Policy"))
                    .startsWith("default-src 'none'; script-src 'self';")
                    .endsWith("frame-ancestors 'none'");
            assertThat(header(response, "X-Frame-Options")).isEqualTo("DENY");
            assertThat(header(response, "X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(header(response, "Referrer-Policy")).isEqualTo("no-referrer");
        }
    }

    @Test
    void configuredHeadersTakePrecedence() throws Exception {
        Response.Header framing = new Response.Header("x-frame-options", "SAMEORIGIN");
        Response.Header caching = new Response.Header("Cache-Control", "no-store");
        try (TestPage page = new TestPage("", framing, caching)) {
            HttpResponse<byte[]> response = page.get("/ui/");
            assertThat(header(response, "X-Frame-Options")).isEqualTo("SAMEORIGIN");
            assertThat(header(response, "Cache-Control")).isEqualTo("no-store");
        }
    }

    @Test
    void aCustomUiReplacesTheBundledOne() throws Exception {
        Files.writeString(directory.resolve("index.html"), "own {{.ContentPath}} {{ other }}");
        Files.writeString(directory.resolve("robots.txt"), "welcome");
        try (TestPage page = new TestPage("ui_config { enabled = false dir = \"" + directory + "\" }")) {
            HttpResponse<byte[]> response = page.get("/ui/dc1/services");
            assertThat(text(response)).isEqualTo("own /ui/ {{ other }}");
            assertThat(header(response, "Content-Security-Policy")).isEmpty();
            assertThat(header(response, "X-Content-Type-Options")).isEqualTo("nosniff");
            assertThat(text(page.get("/robots.txt"))).isEqualTo("welcome");
        }
    }

    @Test
    void streamsLargeFiles() throws Exception {
        byte[] large = new byte[9 << 20];
        large[large.length - 1] = 1;
        Files.write(directory.resolve("large"), large);
        try (TestPage page = new TestPage("ui_config { dir = \"" + directory + "\" }")) {
            HttpResponse<byte[]> response = page.get("/ui/large");
            assertThat(response.body()).isEqualTo(large);
            assertThat(page.call("HEAD", "/ui/large").statusCode()).isEqualTo(200);
            assertThat(page.get("/ui/large", "If-None-Match", header(response, "ETag"))
                            .statusCode())
                    .isEqualTo(304);
        }
    }

    @Test
    void concatenatesMetricsProviderScripts() throws Exception {
        Path first = Files.writeString(directory.resolve("a.js"), "a()");
        Path second = Files.writeString(directory.resolve("b.js"), "b()\n");
        String files = "ui_config { metrics_provider_files = [\"%s\", \"%s\"] }".formatted(first, second);
        try (TestPage page = new TestPage(files)) {
            HttpResponse<byte[]> response = page.get("/ui/assets/compiled-metrics-providers.js");
            assertThat(text(response)).isEqualTo("// a.js\n\na()\n\n// b.js\n\nb()\n\n\n");
            Files.delete(second);
            assertThat(page.get("/ui/assets/compiled-metrics-providers.js").statusCode())
                    .isEqualTo(500);
        }
    }

    @Test
    void aReloadChangesTheSettingsButNotThePath() throws Exception {
        try (TestPage page = new TestPage("")) {
            String before = header(page.get("/ui/"), "ETag");
            page.reload("ui_config { enabled = false content_path = \"/x/\" metrics_provider = \"mine\" }");
            assertThat(text(page.get("/ui/")))
                    .contains("<base href=\"/ui/\">", "&quot;metricsProvider&quot;:&quot;mine&quot;");
            assertThat(page.get("/ui/", "If-None-Match", before).statusCode()).isEqualTo(200);
            assertThat(page.get("/x/").statusCode()).isEqualTo(404);
        }
    }
}

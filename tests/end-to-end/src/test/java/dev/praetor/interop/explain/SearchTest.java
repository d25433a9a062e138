package dev.praetor.interop.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.DefaultDenyAgents;
import dev.praetor.interop.agent.RealConsul;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that search results are filtered by the token's permissions, both on a server and through a client agent. */
@Tag("slow")
@Tag("soak")
final class SearchTest {

    private static final String AS_ROOT = DefaultDenyAgents.AS_ROOT;
    private static final String READER = "aaaaaaaa-0000-4000-8000-000000000002";
    private static final Pattern NEXT = Pattern.compile("\"Next\": ?\"([^\"]*)\"");

    @TempDir
    private Path directory;

    @Test
    void filtersResultsByToken() throws IOException {
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            DefaultDenyAgents.createToken(server, READER, "key_prefix \"app/\" { policy = \"read\" }");
            server.put("/v1/kv/app/colour" + AS_ROOT, "blue");
            server.put("/v1/kv/app/theme" + AS_ROOT, "<b>a colour & more</b>");
            server.put("/v1/kv/secret/colour" + AS_ROOT, "red");
            server.put(
                    "/v1/catalog/register" + AS_ROOT,
                    "{\"Node\": \"web1\", \"Address\": \"10.0.0.7\", \"Service\": {\"Service\": \"web\", \"Port\":"
                            + " 80}}");
            for (TestAgent agent : List.of(server, client)) {
                HttpResponse<String> found = agent.get("/v1/praetor/search?q=Colour&token=" + READER);
                assertThat(found.body())
                        .contains("\"app/colour\"", "\"\\u003cb\\u003ea colour \\u0026 more\\u003c/b\\u003e\"")
                        .doesNotContain("secret");
                assertThat(found.headers().firstValue("X-Consul-Results-Filtered-By-ACLs"))
                        .hasValue("true");
                assertThat(agent.get("/v1/praetor/search" + AS_ROOT + "&q=10.0.0.7:80&stale&in=instances,nodes")
                                .body())
                        .contains("\"instance\"", "\"web1\"")
                        .doesNotContain("\"node\"");
                assertThat(agent.get("/v1/praetor/search" + AS_ROOT + "&q=colour&in=colours")
                                .statusCode())
                        .isEqualTo(400);
                HttpResponse<String> tooLarge = agent.get("/v1/praetor/search" + AS_ROOT + "&q=/a%7B500%7D/");
                assertThat(tooLarge.statusCode()).isEqualTo(400);
                assertThat(tooLarge.body()).startsWith("Regular expression \"a{500}\" is too large");
                assertPaginates(agent);
            }
        }
    }

    private static void assertPaginates(TestAgent agent) {
        String path = "/v1/praetor/search" + AS_ROOT + "&consistent&in=keys&limit=1&q=colour&after=";
        String first = agent.get(path).body();
        assertThat(first).contains("\"app/colour\"").doesNotContain("secret/colour");
        Matcher next = NEXT.matcher(first);
        assertThat(next.find()).as(first).isTrue();
        assertThat(agent.get(path + next.group(1)).body())
                .contains("\"secret/colour\"")
                .containsPattern("\"Next\": ?\"\"")
                .doesNotContain("app/colour");
    }

    @Tag("consul")
    @Test
    void reportsThatConsulServersCannotSearch() throws IOException {
        RealConsul consul = RealConsul.require();
        Path data = Files.createDirectories(directory.resolve("client"));
        try (TestAgent server = DefaultDenyAgents.server(consul, directory);
                TestAgent client = DefaultDenyAgents.client(null, directory, data, server)) {
            HttpResponse<String> response = client.get("/v1/praetor/search" + AS_ROOT + "&q=x");
            assertThat(response.statusCode()).isEqualTo(501);
            assertThat(response.body()).contains("do not support Praetor.Search");
        }
    }
}

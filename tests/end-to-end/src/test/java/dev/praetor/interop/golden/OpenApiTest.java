package dev.praetor.interop.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.TestAgent;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validates the served OpenAPI description. The transcript replays check Consul's endpoints against it. */
final class OpenApiTest {

    private static TestAgent agent;

    @BeforeAll
    static void start(@TempDir Path directory) {
        agent = TestAgent.dev(directory);
        await().until(() -> agent.get("/v1/praetor/features").body().contains("history"));
        agent.put("/v1/kv/web", "blue");
        agent.put("/v1/config", "{\"Kind\": \"service-defaults\", \"Name\": \"web\"}");
        agent.put("/v1/catalog/register", "{\"Node\": \"old\", \"Address\": \"127.0.0.2\"}");
        agent.put("/v1/catalog/register", """
            {"Node": "n1", "Address": "127.0.0.3", "Service": {"Service": "web"}, "Check": {"Name": "disk"}}\
            """);
    }

    @Test
    void servesAValidDescription() throws IOException {
        String served = agent.get("/v1/praetor/openapi.json").body();

        assertThat(new ObjectMapper().readTree(served)).isEqualTo(Conformance.INSTANCE.document());
        assertThat(parse(served).isOpenapi31()).isTrue();
        assertThat(parse(served).getMessages()).isEmpty();
        assertThat(parse(served.replace("\"in\": \"path\"", "\"in\": \"nowhere\""))
                        .getMessages())
                .isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET    | kv/?recurse&count |
        GET    | internal/ui/node/n1 |
        GET    | internal/ui/service-topology/web?kind= |
        GET    | praetor/backup |
        GET    | praetor/backup-owner |
        PUT    | praetor/config-reports | {"Node": "n1", "ServiceID": "web", "Index": 1, "Status": "applied", "Candidate": "none"}
        PUT    | praetor/candidates?prefix=k&id=00000000-0000-4000-8000-000000000001 | {"Set": [{"Key": "k/tried"}], "Canaries": [{"Node": "n1", "ServiceID": "web"}]}
        GET    | praetor/candidates |
        PUT    | praetor/candidate-renew?id=00000000-0000-4000-8000-000000000001 |
        PUT    | praetor/candidate-store?prefix=k&id=00000000-0000-4000-8000-000000000001 | {"Set": [{"Key": "k/tried"}]}
        DELETE | praetor/candidates?id=00000000-0000-4000-8000-000000000001 |
        GET    | praetor/config-reports?key=web |
        DELETE | praetor/config-reports?node=n1&service-id=web |
        GET    | praetor/connect/explain?source=web&destination=db |
        GET    | praetor/connect/proxies |
        GET    | praetor/doctor |
        GET    | praetor/verdict |
        GET    | praetor/explain/access?resource=key&segment=web&access=read |
        POST   | praetor/explain/access | [{"Resource": "key", "Access": "read"}]
        GET    | praetor/explain/health?service=web |
        GET    | praetor/explain/listing?node=n1 |
        GET    | praetor/features |
        GET    | praetor/features?used |
        GET    | praetor/health |
        PUT    | praetor/sync?prefix=shop&message=m | {"Set": [{"Key": "shop/a", "Value": "MQ=="}]}
        PUT    | praetor/sync-check?prefix=shop | {"Set": [{"Key": "shop/a", "Value": "Mg=="}]}
        GET    | praetor/history |
        POST   | praetor/kv-check/a.json | {
        GET    | praetor/migration |
        GET    | praetor/search?q=web |
        PUT    | praetor/config?dry-run | [{"Kind": "service-defaults", "Name": "db"}]
        PUT    | praetor/finish-upgrade |
        PUT    | praetor/maintenance | {"Node": "old", "Enable": true}
        PUT    | praetor/remove | {"Node": "old"}
        PUT    | praetor/settings/adopt |
        DELETE | praetor/history?kind=key&name=other |
        """)
    void describesResponsesThatNoTranscriptCovers(String method, String path, @Nullable String body)
            throws IOException {
        RawHttp.Response response = send(method, path, body);

        assertThat(response.status()).as(response.text()).isEqualTo(200);
        assertThat(Conformance.INSTANCE.violations(method, "/v1/" + path, response))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kv/web                      | "Flags": 0,        | ''
        kv/web                      | "Flags": 0         | "Flags": "0"
        kv/web                      | "Flags": 0         | "Flags": 0, "Extra": 1
        health/service/web          | "Name": "disk"     | "Name": null
        config/service-defaults/web | "service-defaults" | "service-router"
        """)
    void rejectsAnAlteredBody(String path, String original, String altered) throws IOException {
        RawHttp.Response response = send("GET", path, null);
        byte[] body = response.text().replace(original, altered).getBytes(StandardCharsets.UTF_8);

        assertThat(violations(path, response)).isEmpty();
        assertThat(violations(path, new RawHttp.Response(200, response.headers(), body)))
                .isNotEmpty();
    }

    @Test
    void rejectsAnUndescribedOperationOrStatus() throws IOException {
        RawHttp.Response response = send("GET", "kv/web", null);

        assertThat(violations("unknown", response)).isNotEmpty();
        assertThat(violations("kv/web", new RawHttp.Response(409, response.headers(), response.body())))
                .isNotEmpty();
    }

    private static List<String> violations(String path, RawHttp.Response response) {
        return Conformance.INSTANCE.violations("GET", "/v1/" + path, response);
    }

    private static SwaggerParseResult parse(String description) {
        return new OpenAPIV3Parser().readContents(description, null, null);
    }

    private static RawHttp.Response send(String method, String path, @Nullable String body) throws IOException {
        return RawHttp.send(
                agent.httpPort(),
                method,
                "/v1/" + path,
                Map.of(),
                body == null ? null : body.getBytes(StandardCharsets.UTF_8));
    }
}

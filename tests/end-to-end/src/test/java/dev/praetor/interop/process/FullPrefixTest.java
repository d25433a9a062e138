package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A writer sends more than the store of a 128 MiB heap can hold, but its prefix has a limit. */
final class FullPrefixTest {

    private static final String LARGE = "x".repeat(400_000);
    private static final String RULES = "key_rules = [{ prefix = \"logs/\", max_bytes = 1000000 }]";

    @Test
    void otherWritersKeepTheirRoom(@TempDir Path directory) throws IOException {
        try (TestAgent agent = TestAgent.withHeap("128m", directory, List.of("-dev", "-hcl", RULES))) {
            List<HttpResponse<String>> flood = IntStream.range(0, 140)
                    .mapToObj(number -> agent.put("/v1/kv/logs/" + number, LARGE))
                    .toList();

            // Vault's requests: a session, its lock, and a transaction that depends on the lock.
            String session = new ObjectMapper()
                    .readTree(agent.put("/v1/session/create", "{}").body())
                    .get("ID")
                    .asText();
            assertThat(agent.put("/v1/kv/vault/core/lock?acquire=" + session, "id")
                            .body())
                    .startsWith("true");
            HttpResponse<String> secret = agent.put("/v1/txn", """
                [{"KV": {"Verb": "check-session", "Key": "vault/core/lock", "Session": "%s"}},
                 {"KV": {"Verb": "set", "Key": "vault/logical/a", "Value": "%s"}}]
                """.formatted(session, LARGE));
            assertThat(secret.statusCode()).as(secret.body()).isEqualTo(200);
            assertThat(agent.put("/v1/kv/logs-dev/a", LARGE).statusCode()).isEqualTo(200);

            assertThat(flood.subList(0, 2)).extracting(HttpResponse::statusCode).containsOnly(200);
            assertThat(flood.subList(2, flood.size())).allSatisfy(response -> {
                assertThat(response.statusCode()).isEqualTo(507);
                assertThat(response.body()).contains("the prefix \"logs/\"");
            });
            agent.delete("/v1/kv/logs/0");
            assertThat(agent.put("/v1/kv/logs/2", LARGE).statusCode()).isEqualTo(200);
        }
    }
}

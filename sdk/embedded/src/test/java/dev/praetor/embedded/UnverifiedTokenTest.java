package dev.praetor.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The API of a server that was cut off before a token was created. */
@Tag("slow")
class UnverifiedTokenTest {

    private static final String SECRET = "5f1c7a52-93be-4d0a-8c46-2e7b9d31a0f4";
    private static final List<String> PATHS =
            List.of("catalog/nodes?stale", "acl/token/self?stale", "agent/self", "snapshot?stale");

    @Test
    void aMissingTokenIsDeniedOnlyIfTheLeaderLacksItToo() throws InterruptedException {
        try (EmbeddedCluster cluster = new EmbeddedCluster(3, List.of(ApiClient.ACLS))) {
            ApiClient root = new ApiClient(cluster.start(0), ApiClient.ROOT);
            cluster.start(1);
            ApiClient client = new ApiClient(cluster.start(2), SECRET);
            cluster.advance(Duration.ofSeconds(2));
            assertThat(PATHS).map(path -> client.get(path).statusCode()).containsOnly(403);

            cluster.isolate(2);
            cluster.advance(Duration.ofSeconds(2));
            root.put("acl/token", """
                {"SecretID": "%s", "Policies": [{"Name": "global-management"}]}
                """.formatted(SECRET));
            assertThat(PATHS).map(client::get).allSatisfy(response -> {
                assertThat(response.statusCode()).isEqualTo(500);
                assertThat(response.body()).contains("the leader cannot verify the token");
            });

            cluster.heal();
            cluster.advance(Duration.ofSeconds(2));
            assertThat(PATHS).map(path -> client.get(path).statusCode()).containsOnly(200);
        }
    }
}

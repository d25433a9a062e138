package dev.praetor.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MinIndexTest {

    @Test
    void aServerThatIsCutOffResponds503UntilItHasTheWrite() throws InterruptedException {
        try (EmbeddedCluster cluster = new EmbeddedCluster(3, List.of())) {
            ApiClient writer = new ApiClient(cluster.start(0), "");
            cluster.start(1);
            ApiClient reader = new ApiClient(cluster.start(2), "");
            cluster.advance(Duration.ofSeconds(2));
            cluster.isolate(2);
            cluster.advance(Duration.ofSeconds(2));
            String index = writer.put("kv/color", "blue")
                    .headers()
                    .firstValue("X-Praetor-Index")
                    .orElseThrow();
            String path = "kv/color?raw&stale&min-index=" + index;

            CompletableFuture<HttpResponse<String>> read =
                    ApiClient.HTTP.sendAsync(reader.request(path).build(), HttpResponse.BodyHandlers.ofString());
            while (!read.isDone()) {
                cluster.advance(Duration.ofSeconds(1));
            }

            assertThat(read.join().statusCode()).as(read.join().body()).isEqualTo(503);
            assertThat(read.join().body()).startsWith("Timed out waiting for min-index " + index);
            cluster.heal();
            cluster.advance(Duration.ofSeconds(2));
            assertThat(reader.get(path).body()).isEqualTo("blue");
        }
    }
}

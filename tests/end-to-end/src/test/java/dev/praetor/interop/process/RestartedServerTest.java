package dev.praetor.interop.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.interop.agent.EnrolledCluster;
import dev.praetor.interop.agent.TestAgent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling restart continues once autopilot reports the restarted server as healthy, and may then make it the leader. */
@Tag("slow")
final class RestartedServerTest {
    private static final int MAX_TRAILING_LOGS = 250;

    /** Enough for the replay to take many polls, and too few for a snapshot. */
    private static final int WRITES = 1500;

    private static final Pattern APPLIED = Pattern.compile("\"applied_index\": ?\"(\\d+)\"");
    private static final String TRANSACTION = IntStream.range(0, 64)
            .mapToObj(key -> "{\"KV\": {\"Verb\": \"set\", \"Key\": \"key/" + key + "\", \"Value\": \"eA==\"}}")
            .collect(Collectors.joining(",", "[", "]"));

    @Test
    void isHealthyOnlyOnceItHasAppliedItsLog(@TempDir Path directory) throws IOException {
        try (EnrolledCluster cluster = new EnrolledCluster(directory)) {
            cluster.init("");
            cluster.join("s2", true, "");
            cluster.join("s3", true, "");
            awaitTolerance(cluster, 1);
            TestAgent first = cluster.agent(EnrolledCluster.FIRST);
            String token = "?token=" + cluster.managementToken();
            for (int write = 0; write < WRITES; write++) {
                first.put("/v1/txn" + token, TRANSACTION);
            }
            long written = appliedIndex(first, token);
            assertThat(written).isGreaterThan(2L * MAX_TRAILING_LOGS);

            cluster.agent("s3").close();
            awaitTolerance(cluster, 0);
            TestAgent restarted = cluster.launch("s3");
            awaitTolerance(cluster, 1);

            assertThat(appliedIndex(restarted, token)).isGreaterThanOrEqualTo(written - MAX_TRAILING_LOGS);
        }
    }

    private static void awaitTolerance(EnrolledCluster cluster, int tolerance) {
        String health = "/v1/operator/autopilot/health?token=" + cluster.managementToken();
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(
                                cluster.agent(EnrolledCluster.FIRST).get(health).body())
                        .contains("\"FailureTolerance\":" + tolerance));
    }

    private static long appliedIndex(TestAgent server, String token) {
        String self = server.get("/v1/agent/self" + token).body();
        Matcher applied = APPLIED.matcher(self);
        assertThat(applied.find()).as("the applied index in %.200s", self).isTrue();
        return Long.parseLong(applied.group(1));
    }
}

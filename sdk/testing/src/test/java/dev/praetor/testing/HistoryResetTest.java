package dev.praetor.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.Change;
import dev.praetor.client.History;
import dev.praetor.client.PraetorClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@PraetorTest(command = "kv put a 0")
class HistoryResetTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 900, 5_000, 120_000, 0})
    void everyTestStartsWithoutHistoryAndAtTheRealTime(long millis, PraetorServer server, PraetorClient client) {
        History.KeyChanges history = client.history().keys("a");
        assertThat(history.list(10)).isEmpty();
        assertThat(client.at(Instant.now()).keys().get("a")).contains("0");

        client.keys().put("a", "1");
        client.keys().put("a", "2");
        server.clock().advance(Duration.ZERO);

        List<Change> changes = history.list(10);
        assertThat(changes).extracting(change -> change.after().orElseThrow()).containsExactly("2", "1");
        assertThat(client.at(Instant.now()).keys().get("a")).contains("2");
        history.rollBackTo(changes.get(1).index() - 1);
        assertThat(client.keys().get("a")).contains("0");

        server.clock().advance(Duration.ofMillis(millis));
        client.keys().put("a", "from the future");
    }

    @RepeatedTest(3)
    void keysExpireOnTimeAfterTheClockWasSetBack(PraetorServer server, PraetorClient client) {
        client.keys().put("lease", "1", Duration.ofMinutes(5));
        server.clock().advance(Duration.ofMinutes(1));
        assertThat(client.keys().get("lease")).contains("1");
        server.clock().advance(Duration.ofMinutes(5));
        assertThat(client.keys().get("lease")).isEmpty();
    }

    @Test
    void restartedServerDoesNotReplayAnEarlierTest() {
        try (PraetorCluster cluster = PraetorCluster.of(3)) {
            cluster.client(0).keys().put("a", "earlier");
            cluster.servers.reset();
            cluster.client(0).keys().put("a", "1");
            cluster.stop(2);
            cluster.start(2);
            cluster.clock().advance(Duration.ofSeconds(6));

            assertThat(cluster.client(2).stale().history().keys("a").list(10))
                    .extracting(change -> change.after().orElseThrow())
                    .containsExactly("1");
        }
    }
}

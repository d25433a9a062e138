package dev.praetor.agent.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.praetor.model.join.IndexedClusterTrust;
import dev.praetor.model.request.QueryMeta;
import dev.praetor.model.request.QueryOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrustWatchTest {

    private final List<String> reads = new ArrayList<>();
    private final TrustWatch client = new TrustWatch(this::read, false);
    private long onLeader = 5;
    private long onFollower = 5;
    private boolean down;

    private IndexedClusterTrust read(QueryOptions options) throws IOException {
        if (down) {
            throw new IOException("EOF");
        }
        assertThat(options.allowStale()).isNotEqualTo(options.requireConsistent());
        reads.add((options.allowStale() ? "stale " : "consistent ") + options.minQueryIndex());
        long index = options.allowStale() ? onFollower : onLeader;
        return new IndexedClusterTrust(null, new QueryMeta(index, Duration.ZERO, true, "", false, 0, false));
    }

    @Test
    void clientReadsFromTheLeaderOnlyAtFirstAndAfterAChange() throws Exception {
        client.next();
        client.next();
        onLeader = 9;
        onFollower = 7;
        assertThat(client.next().meta().index()).isEqualTo(9);
        client.forget();
        client.next();
        assertThat(reads).containsExactly("consistent 0", "stale 5", "stale 5", "consistent 0", "consistent 0");
    }

    @Test
    void clientThatReconnectsDoesNotInvolveTheLeader() throws Exception {
        client.next();
        down = true;
        assertThatIOException().isThrownBy(client::next);
        down = false;
        client.next();
        client.next();
        assertThat(reads).containsExactly("consistent 0", "stale 0", "stale 5");
    }

    @Test
    void laggingServerCannotTakeAClientBack() throws Exception {
        client.next();
        onFollower = 2;
        assertThat(client.next().meta().index()).isEqualTo(5);
    }

    @Test
    void retriesWithGrowingJitteredDelays() throws Exception {
        down = true;
        for (long seconds : List.of(1L, 2L, 4L, 8L, 10L, 10L)) {
            assertThatIOException().isThrownBy(client::next);
            assertThat(client.delay().toMillis()).isBetween(seconds * 1000, seconds * 1500);
        }
        Set<Duration> delays = new HashSet<>();
        for (int i = 0; i < 10; i++) {
            assertThatIOException().isThrownBy(client::next);
            delays.add(client.delay());
        }
        assertThat(delays).hasSizeGreaterThan(1);
        down = false;
        client.next();
        assertThat(client.delay()).isZero();
    }

    @Test
    void serverWaitsOnTheLeader() throws Exception {
        TrustWatch server = new TrustWatch(this::read, true);
        server.next();
        server.next();
        assertThat(reads).containsExactly("consistent 0", "consistent 5");
    }
}

package dev.praetor.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.protocol.KvMethods;
import dev.praetor.server.TestServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bounded cache of results without waiters. */
class IdleViewsTest {

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private void list(String prefix) {
        server.call(KvMethods.LIST, new KeyRequest("", Bytes.of(prefix), TestServer.DEFAULT));
    }

    private WatchMetrics metrics() {
        return server.node.watches().metrics();
    }

    @Test
    void cachesResultFromSecondRead() {
        list("a");
        assertThat(metrics().subscriptions()).isZero();
        list("a");
        assertThat(metrics().subscriptions()).isEqualTo(1);
        long evaluations = metrics().evaluations();
        list("a");
        list("a");
        assertThat(metrics().evaluations() - evaluations).isLessThanOrEqualTo(1);
    }

    @Test
    void staysWithinLimit() {
        int bound = WatchSettings.DEFAULT.idleViews();
        for (int number = 0; number < 3 * bound; number++) {
            list("p" + number);
            list("p" + number);
        }
        assertThat(metrics().idleViews()).isLessThanOrEqualTo(bound);
        assertThat(metrics().subscriptions()).isLessThanOrEqualTo(bound);
    }

    @Test
    void sweepsOnlyUnreadViews() {
        list("a");
        list("a");
        list("b");
        list("b");
        for (int round = 0; round < 5; round++) {
            server.advance(Duration.ofSeconds(20));
            list("a");
        }
        assertThat(metrics().subscriptions()).isEqualTo(1);
    }

    @Test
    void keepsViewsWithWaiters() {
        server.put("k", "v");
        TestServer.Call<?> call = server.watch("k", server.get("k").meta().index());
        server.advance(Duration.ofSeconds(200));
        assertThat(metrics().subscriptions()).isEqualTo(1);
        server.put("k", "w");
        assertThat(call.isDone()).isTrue();
    }
}

package dev.praetor.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.base.Bytes;
import dev.praetor.base.time.SleepingTimers;
import dev.praetor.model.request.KeyRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.KvMethods;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Shutdown of a server that runs on its own threads. */
class ServerShutdownTest {

    private static final int READS = 200;

    private final SleepingTimers timers = new SleepingTimers("test-timers");

    @AfterEach
    void close() {
        timers.close();
    }

    @Test
    void closeCompletesBlockingQueries() {
        close(node -> await().until(() -> node.watches().metrics().waiters() == READS));
    }

    @Test
    void closeCompletesReadsWaitingForLeader() {
        close(node -> {});
    }

    private void close(Consumer<ServerNode> beforeClose) {
        for (int attempt = 0; attempt < 20; attempt++) {
            AtomicInteger completed = new AtomicInteger();
            try (ServerNode node = ServerNode.start(TestServer.settings(), timers, (message, cause) -> {
                throw new AssertionError(message, cause);
            })) {
                for (int read = 0; read < READS; read++) {
                    KeyRequest request = new KeyRequest(
                            "",
                            Bytes.of("key" + read),
                            new QueryOptionsBuilder()
                                    .minQueryIndex(1_000_000)
                                    .maxQueryTime(Duration.ofMinutes(5))
                                    .build());
                    node.router().call(KvMethods.GET, request, Caller.SELF).whenDone(_ -> completed.incrementAndGet());
                }
                beforeClose.accept(node);
            }
            assertThat(completed).hasValue(READS);
        }
    }
}

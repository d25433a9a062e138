package dev.praetor.client.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.context.Cluster;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which responses about its key end a lock, using a manual clock. */
final class KeyMonitorTest {

    private static final String WATCH = "/v1/kv/job";
    private static final String READ = "/v1/kv/job\\?consistent";
    private static final String HELD = "[{\"Key\":\"job\",\"Session\":\"s1\",\"ModifyIndex\":42}]";

    private final ClientFixture fixture = new ClientFixture();
    private final Cluster cluster = ((ClientLocks) fixture.client.locks()).cluster();
    private final List<ReceivedRequest> received = new ArrayList<>();

    @AfterEach
    void close() {
        fixture.close();
    }

    private Session monitor() throws InterruptedException {
        CompletableFuture<Session> session = fixture.callAsync(() -> Session.create(cluster));
        fixture.server.next().respond(200, "", "{\"ID\":\"s1\"}");
        KeyMonitor.start(cluster, "job", session.join());
        fixture.thread.advance(Duration.ofSeconds(1));
        return session.join();
    }

    private ReceivedRequest next(String target) throws InterruptedException {
        for (int position = 0; ; position++) {
            if (position == received.size()) {
                received.add(fixture.server.next());
            }
            if (received.get(position).target().matches(target)) {
                return received.remove(position);
            }
        }
    }

    @Test
    void watchOnlyPromptsTheReadThatDecides() throws InterruptedException {
        int permits = cluster.loops().optionalWatches().availablePermits();
        Session session = monitor();
        next(READ).respond(200, 42, HELD);
        next(WATCH).respond(404, 41, "");
        ReceivedRequest read = next(READ);
        ReceivedRequest blocking = next(".*index=41.*");
        assertThat(session.isAlive()).isTrue();

        read.respond(404, 43, "");
        blocking.awaitClosed();
        assertThat(session.isAlive()).isFalse();
        assertThat(cluster.loops().optionalWatches().availablePermits()).isEqualTo(permits);
    }

    @Test
    void lockWithoutAWatchIsPolled() throws InterruptedException {
        cluster.loops().optionalWatches().drainPermits();
        Session session = monitor();
        next(READ).respond(200, 42, HELD);
        fixture.thread.advance(Duration.ofSeconds(5));
        next(READ).respond(200, 43, HELD.replace("s1", "s2"));
        await().until(() -> !session.isAlive());
        assertThat(received).noneMatch(request -> request.target().matches(WATCH));
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 403, 404, 429, 500})
    void failedReadsDoNotEndTheLockBeforeItsDeadline(int status) throws InterruptedException {
        Session session = monitor();
        ReceivedRequest read = next(READ);
        read.respond(status, "Connection: close\r\n", "error");
        read.awaitClosed();
        fixture.thread.advance(Duration.ofMillis(13_999));
        assertThat(session.isAlive()).isTrue();
    }
}

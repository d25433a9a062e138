package dev.praetor.client.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.HeldLock;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests when a lock counts as lost, using a manual clock. */
final class SessionTest {

    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    private HeldLock acquireLock() throws InterruptedException {
        CompletableFuture<HeldLock> acquired =
                fixture.callAsync(() -> fixture.client.locks().acquire("job"));
        grant();
        return acquired.join();
    }

    /** Responds to the session creation and grants the lock. */
    private void grant() throws InterruptedException {
        ReceivedRequest session = fixture.server.next();
        assertThat(session.method() + " " + session.target()).isEqualTo("PUT /v1/session/create");
        session.respond(200, "", "{\"ID\":\"s1\"}");
        ReceivedRequest lock = fixture.server.next();
        assertThat(lock.target() + " " + lock.body())
                .startsWith("/v1/txn ")
                .contains("\"Verb\":\"lock\"", "\"Session\":\"s1\"");
        lock.respond(
                200,
                "",
                "{\"Results\":[{\"KV\":{\"LockIndex\":1,\"Key\":\"job\",\"Value\":null,\"ModifyIndex\":42}}],\"Errors\":null}");
    }

    @Test
    void lockExpiresFifteenSecondsAfterLastRenewal() throws InterruptedException {
        HeldLock lock = acquireLock();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLost(lost::countDown);
        assertThat(lock.fence()).isEqualTo(42);
        fixture.thread.advance(Duration.ofSeconds(5));
        ReceivedRequest renewal = fixture.server.next();
        assertThat(renewal.target()).isEqualTo("/v1/session/renew/s1");
        // The response takes 4 seconds, which do not extend the session.
        fixture.thread.advance(Duration.ofSeconds(4));
        renewal.respond(200, "", "[]");
        ReceivedRequest unanswered = nextRenewal();
        fixture.thread.advance(Duration.ofSeconds(5));
        unanswered.awaitClosed();
        assertThat(lock.isHeld()).isTrue();
        fixture.thread.advance(Duration.ofSeconds(1));
        assertThat(lock.isHeld()).isFalse();
        assertThat(lost.await(60, TimeUnit.SECONDS)).isTrue();
    }

    /** Waits until the previous renewal has completed and returns the next one. */
    private ReceivedRequest nextRenewal() throws InterruptedException {
        // A timer that is due sooner is the previous renewal's timeout.
        await().until(() -> fixture.thread.isDueWithin(Duration.ofSeconds(5))
                && !fixture.thread.isDueWithin(Duration.ofSeconds(4)));
        fixture.thread.advance(Duration.ofSeconds(5));
        return fixture.server.next();
    }

    @Test
    void lockIsLostImmediatelyIfSessionIsNotFound() throws InterruptedException {
        HeldLock lock = acquireLock();
        CountDownLatch lost = new CountDownLatch(1);
        lock.onLost(lost::countDown);
        fixture.thread.advance(Duration.ofSeconds(5));
        fixture.server.next().respond(404, "", "Session id 's1' not found");
        assertThat(lost.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(lock.isHeld()).isFalse();
    }

    @Test
    @Tag("slow")
    void leaderIsInterruptedOnLossAndRunsAgainWhenReelected() throws Exception {
        BlockingQueue<String> notified = new LinkedBlockingQueue<>();
        AutoCloseable candidate = fixture.client.locks().lead("job", lock -> {
            notified.add("leads");
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException inDoubt) {
                notified.add("held: " + lock.isHeld());
            }
        });
        grant();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("leads");
        fixture.thread.advance(Duration.ofSeconds(5));
        fixture.server.next().respond(404, "", "Session id 's1' not found");
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: false");
        ReceivedRequest release = fixture.server.next();
        assertThat(release.target()).isEqualTo("/v1/kv/job?release=s1");
        release.respond(200, "", "false");
        fixture.server.next().respond(200, "", "true");
        grant();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("leads");
        fixture.server.close();
        candidate.close();
        assertThat(notified.poll(60, TimeUnit.SECONDS)).isEqualTo("held: true");
    }
}

package dev.praetor.client.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.praetor.client.EndedException;
import dev.praetor.client.Key;
import dev.praetor.client.PraetorException;
import dev.praetor.client.UnreadableException;
import dev.praetor.client.Watch;
import dev.praetor.client.http.ClientFixture;
import dev.praetor.client.http.ScriptedServer.ReceivedRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the four ways to read a watch. */
final class LiveWatchTest {

    private final ClientFixture fixture = new ClientFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Responds to the next query with a value for the key {@code a}. */
    private void respond(String value, long index) throws InterruptedException {
        String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        next().respond(200, index, "[{\"Key\":\"a\",\"Value\":\"" + encoded + "\",\"ModifyIndex\":" + index + "}]");
    }

    /** Returns the next query, after advancing the clock past the rate limit of one per second. */
    private ReceivedRequest next() throws InterruptedException {
        fixture.thread.advance(Duration.ofSeconds(1));
        return fixture.server.next();
    }

    @Test
    void currentWaitsForTheFirstValueOnly() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        CompletableFuture<Optional<String>> current = fixture.callAsync(watch::current);
        respond("one", 1);
        assertThat(current.join()).contains("one");
        assertThat(watch.current()).contains("one");
    }

    @Test
    void listenerGetsCurrentValueAndNoDuplicates() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        respond("one", 1);
        watch.current();
        watch.onChange(value -> received.add(value.orElse("none")));
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
        respond("one", 2);
        respond("two", 3);
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("two");
    }

    @Test
    void slowListenerGetsTheNewestValueNext() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        CountDownLatch slow = new CountDownLatch(1);
        watch.onChange(value -> {
            received.add(value.orElseThrow());
            try {
                slow.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
        respond("one", 1);
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
        respond("two", 2);
        respond("three", 3);
        await().until(() -> watch.current().orElseThrow().equals("three"));
        slow.countDown();
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("three");
    }

    @Test
    void keepsPreviousValueAndReportsUnreadableOne() throws InterruptedException {
        Watch<Optional<Integer>> watch = fixture.client.keys().watch(Key.json("a", Integer.class));
        BlockingQueue<PraetorException> problems = new LinkedBlockingQueue<>();
        watch.onProblem(problems::add);
        respond("5", 1);
        assertThat(watch.current()).contains(5);
        respond("many", 2);
        assertThat(problems.poll(60, TimeUnit.SECONDS))
                .isInstanceOf(UnreadableException.class)
                .hasMessage("a: expected an integer, got \"many\"");
        assertThat(watch.current()).contains(5);
        respond("6", 3);
        await().until(() -> watch.current().orElseThrow() == 6);
    }

    @Test
    void iteratingWaitsForChangesAndEndsWithTheWatch() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> end = fixture.callAsync(() -> {
            for (Optional<String> value : watch) {
                seen.add(value.orElseThrow());
            }
            return true;
        });
        respond("one", 1);
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("one");
        respond("two", 2);
        assertThat(seen.poll(60, TimeUnit.SECONDS)).isEqualTo("two");
        watch.close();
        assertThat(end.join()).isTrue();
    }

    @Test
    void publisherRespectsDemandAndCompletes() throws InterruptedException {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        List<String> seen = new ArrayList<>();
        CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();
        CompletableFuture<Boolean> complete = new CompletableFuture<>();
        watch.subscribe(new Flow.Subscriber<Optional<String>>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscribed.complete(subscription);
            }

            @Override
            public void onNext(Optional<String> value) {
                synchronized (seen) {
                    seen.add(value.orElseThrow());
                }
            }

            @Override
            public void onError(Throwable failure) {
                complete.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {
                complete.complete(true);
            }
        });
        respond("one", 1);
        respond("two", 2);
        await().until(() -> watch.current().orElseThrow().equals("two"));
        subscribed.join().request(1);
        await().untilAsserted(() -> {
            synchronized (seen) {
                assertThat(seen).containsExactly("two");
            }
        });
        respond("three", 3);
        await().until(() -> watch.current().orElseThrow().equals("three"));
        watch.close();
        assertThat(complete.join()).isTrue();
        assertThat(seen).containsExactly("two");
    }

    @Test
    void watchesOfOneKeyShareALoopUntilTheLastCloses() throws InterruptedException {
        Watch<Optional<String>> one = fixture.client.keys().watch("a");
        Watch<Optional<String>> other = fixture.client.keys().watch("a");
        respond("one", 1);
        assertThat(one.current()).isEqualTo(other.current());
        ReceivedRequest waiting = next();
        one.close();
        waiting.respond(404, 2, "");
        await().until(() -> other.current().isEmpty());
        ReceivedRequest last = next();
        other.close();
        last.awaitClosed();
    }

    @Test
    void closedClientEndsItsWatches() {
        Watch<Optional<String>> watch = fixture.client.keys().watch("a");
        CompletableFuture<Optional<String>> current = fixture.callAsync(watch::current);
        fixture.client.close();
        assertThatExceptionOfType(EndedException.class).isThrownBy(watch::current);
        assertThat(current).failsWithin(Duration.ofSeconds(60));
        assertThat(watch.iterator().hasNext()).isFalse();
    }
}

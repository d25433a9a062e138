package dev.praetor.client.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.client.EndedException;
import dev.praetor.client.PraetorClient;
import dev.praetor.client.http.ScriptedServer;
import dev.praetor.client.time.ClientThread;
import dev.praetor.client.time.RealThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Closes clients whose thread still has work. The tests repeat, because the order of the threads varies. */
class ClosingTest {

    private static final int ROUNDS = 300;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final ScriptedServer server = new ScriptedServer();

    /** The real thread, but it keeps the failures that it would log. */
    private static final class ObservedThread implements ClientThread {
        final RealThread real = new RealThread();
        final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
        final Semaphore submitted = new Semaphore(0);
        final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

        @Override
        public long nanoTime() {
            return real.nanoTime();
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            return real.after(delay, task);
        }

        @Override
        public void execute(Runnable task) {
            real.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException failure) {
                    failures.add(failure);
                }
            });
            submitted.release();
        }

        /** Keeps the thread busy until the returned future is completed. */
        CompletableFuture<Boolean> pause() {
            CompletableFuture<Boolean> paused = new CompletableFuture<>();
            CompletableFuture<Boolean> resumed = new CompletableFuture<>();
            real.execute(() -> {
                submitted.drainPermits();
                paused.complete(true);
                resumed.join();
            });
            paused.join();
            return resumed;
        }

        void stop() {
            real.close();
            stopped.complete(true);
        }
    }

    @AfterEach
    void close() {
        server.close();
    }

    private PraetorClient client(ObservedThread thread) {
        return new ClientBuilder().addresses(server.url()).token("secret").build(thread, thread::stop);
    }

    /** A denial makes the client read its token again, which needs a worker. */
    @Test
    void aDenialThatArrivesJustBeforeCloseFailsNoTask() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            ObservedThread thread = new ObservedThread();
            PraetorClient client = client(thread);
            client.keys().watch("a").onChange(value -> {});
            ScriptedServer.ReceivedRequest request = server.next();
            CompletableFuture<Boolean> resumed = thread.pause();
            request.respond(403, 1, "Permission denied");
            thread.submitted.acquire();

            client.close();
            resumed.complete(true);

            assertThat(thread.stopped).succeedsWithin(LIMIT);
            assertThat(thread.failures).isEmpty();
        }
    }

    @Test
    void callsEndAtOnceWhileTheThreadHasYetToStop() {
        ObservedThread thread = new ObservedThread();
        PraetorClient client = client(thread);
        CompletableFuture<Boolean> resumed = thread.pause();

        client.close();

        assertThatThrownBy(() -> client.keys().watch("a").current()).isInstanceOf(EndedException.class);
        assertThatThrownBy(() -> client.async(() -> "late").join()).hasCauseInstanceOf(EndedException.class);
        resumed.complete(true);
    }

    @Test
    void aWatchThatRacesWithCloseEnds() {
        for (int round = 0; round < ROUNDS; round++) {
            PraetorClient client = client(new ObservedThread());
            CompletableFuture<Object> watched = new CompletableFuture<>();
            new Thread(() ->
                            watched.completeAsync(() -> client.keys().watch("a").current(), Runnable::run))
                    .start();

            client.close();

            assertThat(watched).failsWithin(LIMIT).withThrowableThat().withCauseInstanceOf(EndedException.class);
        }
    }
}

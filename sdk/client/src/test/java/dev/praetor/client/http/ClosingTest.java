package dev.praetor.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClosingTest {

    /** Such a task may renew the token, and the client would log the rejection as a bug. */
    @Test
    void pendingTaskOfTheClientThreadStillGetsAWorker() {
        try (ClientFixture fixture = new ClientFixture()) {
            CompletableFuture<Boolean> closed = new CompletableFuture<>();
            CompletableFuture<String> work = CompletableFuture.supplyAsync(
                    () -> {
                        closed.join();
                        return fixture.client.async(() -> "done").join();
                    },
                    fixture.thread);

            fixture.client.close();
            closed.complete(true);

            assertThat(work).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("done");
        }
    }
}

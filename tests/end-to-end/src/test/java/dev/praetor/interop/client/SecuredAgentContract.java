package dev.praetor.interop.client;

import static org.awaitility.Awaitility.await;

import dev.praetor.client.PraetorClient;
import dev.praetor.client.PraetorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The base of contracts whose tests share one {@link SecuredAgent}. Each test uses its own keys and services. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SecuredAgentContract {
    SecuredAgent agent;
    PraetorClient admin;

    /** Returns the executable of the agent under test. */
    abstract String executable();

    @BeforeAll
    void start(@TempDir Path directory) {
        agent = new SecuredAgent(executable(), directory);
        admin = agent.admin();
    }

    @AfterAll
    void stop() {
        if (agent != null) {
            agent.close();
        }
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(PraetorException.class)
                .untilAsserted(assertion);
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(60, TimeUnit.SECONDS), "timed out");
    }
}

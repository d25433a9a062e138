package dev.praetor.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.http.ClientFixture;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each watch uses a connection, and an agent allows 200 connections per client address. */
final class ManyWatchesTest {

    private final ClientFixture fixture = new ClientFixture();
    private final Logger logger = Logger.getLogger("dev.praetor.client");
    private final Queue<String> logged = new ConcurrentLinkedQueue<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            logged.add(record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
    }

    @AfterEach
    void close() {
        logger.removeHandler(handler);
        fixture.close();
    }

    @Test
    void hundredthWatchLogsWarning() {
        for (int i = 1; i < 100; i++) {
            fixture.client.keys().watch("key" + i);
        }
        fixture.thread.settle();
        assertThat(logged).isEmpty();
        fixture.client.keys().watch("key100");
        fixture.client.keys().watch("key101");
        fixture.thread.settle();
        assertThat(logged).singleElement().asString().startsWith("100 watches").contains("watchAll");
    }
}

package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class LookupTest {

    private static final InetSocketAddress[] FOUND = {new InetSocketAddress("127.0.0.1", 80)};

    @Test
    void unresponsiveNameServerTimesOutAtTheDeadline() {
        CountDownLatch release = new CountDownLatch(1);
        try (SleepingTimers timers = new SleepingTimers("test-timers");
                Deadline deadline = new Deadline(timers, Duration.ofMillis(50))) {
            assertThatThrownBy(() -> Lookup.resolveWithin(deadline, "web.example", () -> {
                        release.await();
                        return FOUND;
                    }))
                    .isInstanceOf(IOException.class)
                    .hasMessage("dial tcp: lookup web.example: i/o timeout");
            release.countDown();
        }
    }

    @Test
    void resolvesOnADedicatedThread() throws Exception {
        try (SleepingTimers timers = new SleepingTimers("test-timers");
                Deadline deadline = new Deadline(timers, Duration.ofSeconds(20))) {
            boolean[] virtual = {true};
            InetSocketAddress[] found = Lookup.resolveWithin(deadline, "web.example", () -> {
                virtual[0] = Thread.currentThread().isVirtual();
                return FOUND;
            });
            assertThat(found).isEqualTo(FOUND);
            assertThat(virtual[0]).isFalse();
            assertThatThrownBy(() -> Lookup.resolveWithin(deadline, "x", () -> {
                        throw new IOException("no such host");
                    }))
                    .hasMessage("no such host");
        }
    }
}

package dev.praetor.base.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.time.SleepingTimers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LookupTest {

    private static final InetAddress[] FOUND = {InetAddress.getLoopbackAddress()};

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
            InetAddress[] found = Lookup.resolveWithin(deadline, "db.example", () -> {
                virtual[0] = Thread.currentThread().isVirtual();
                return FOUND;
            });
            assertThat(found).isEqualTo(FOUND);
            assertThat(virtual[0]).isFalse();
            assertThatThrownBy(() -> Lookup.resolveWithin(deadline, "x", () -> {
                        throw new IOException("no such host");
                    }))
                    .hasMessage("dial tcp: no such host");
        }
    }

    @Test
    void concurrentLookupsShareAQueryWhoseResultIsNotCached() throws IOException {
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger queries = new AtomicInteger();
        Callable<InetAddress[]> resolver = () -> {
            queries.incrementAndGet();
            release.await();
            return FOUND;
        };
        Deadline passed = Deadline.none();
        passed.close();
        for (int probe = 0; probe < 20; probe++) {
            assertThatThrownBy(() -> Lookup.resolveWithin(passed, "shared.example", resolver))
                    .hasMessageEndingWith("i/o timeout");
        }
        release.countDown();
        try (Deadline deadline = Deadline.none()) {
            // This call joins the first query, unless that has just ended.
            assertThat(Lookup.resolveWithin(deadline, "shared.example", resolver))
                    .isEqualTo(FOUND);
            int before = queries.get();
            assertThat(before).isBetween(1, 2);
            Lookup.resolveWithin(deadline, "shared.example", resolver);
            assertThat(queries).hasValue(before + 1);
        }
    }

    @Test
    void wildcardAddressesBecomeLoopback() throws IOException {
        try (Deadline deadline = Deadline.none()) {
            assertThat(Lookup.resolve(new HostPort("0.0.0.0", 80), deadline))
                    .containsExactly(new InetSocketAddress("127.0.0.1", 80));
            assertThat(Lookup.resolve(new HostPort("::", 80), deadline))
                    .containsExactly(new InetSocketAddress("::1", 80), new InetSocketAddress("127.0.0.1", 80));
        }
    }
}

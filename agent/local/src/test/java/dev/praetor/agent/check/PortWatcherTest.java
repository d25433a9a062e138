package dev.praetor.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.time.ManualClock;
import dev.praetor.base.time.ManualTimers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortWatcherTest {

    private static final InetSocketAddress IPV4 = new InetSocketAddress(GoAddress.of("127.0.0.1"), 80);
    private static final InetSocketAddress IPV6 = new InetSocketAddress(GoAddress.of("::1"), 80);
    private static final InetSocketAddress REMOTE = new InetSocketAddress(GoAddress.of("192.0.2.77"), 80);

    private final ManualClock clock = new ManualClock();
    private final ManualTimers timers = new ManualTimers(clock);
    private final Set<InetSocketAddress> listening = new HashSet<>();
    private final List<Boolean> samples = new ArrayList<>();
    private final PortWatcher watcher =
            new PortWatcher(FakeTable::new, InetAddress::isLoopbackAddress, timers, Runnable::run);
    private final PortWatcher.Watch watch = watcher.newWatch();
    private boolean denied;
    private int openTables;

    private final class FakeTable implements ListenerTable {
        private Set<InetSocketAddress> seen = Set.of();

        FakeTable() {
            openTables++;
        }

        @Override
        public boolean refresh() throws IOException {
            if (denied) {
                throw new IOException("denied");
            }
            boolean changed = !seen.equals(listening);
            seen = Set.copyOf(listening);
            return changed;
        }

        @Override
        public boolean serves(InetSocketAddress address) {
            return seen.contains(address);
        }

        @Override
        public int size() {
            return seen.size();
        }

        @Override
        public void close() {
            openTables--;
        }
    }

    private void probe(InetSocketAddress... addresses) {
        watch.allowed(List.of(addresses));
        watch.afterProbe(samples::add);
        advance(1);
    }

    private void advance(int seconds) {
        timers.advance(Duration.ofSeconds(seconds));
    }

    @Test
    void reportsAfterEachProbeAndEachChangeWhetherAnyAddressHasAListener() {
        probe(IPV4, IPV6);
        listening.add(IPV6);
        advance(1);
        probe(IPV4, IPV6);
        listening.clear();
        advance(1);

        assertThat(samples).containsExactly(false, true, true, false);
    }

    @Test
    void watchesTheCheckedPortAndNotThatOfARedirect() {
        listening.add(IPV4);
        watch.allowed(List.of(IPV4));
        probe(IPV6);

        assertThat(samples).containsExactly(true);
    }

    @Test
    void pollsOnlyWhileACheckHasALocalPort() {
        probe(REMOTE);
        assertThat(timers.waiting()).isZero();
        probe(IPV4);
        assertThat(watcher.watched()).isEqualTo(1);
        probe(REMOTE);
        assertThat(timers.waiting()).isZero();
        probe(IPV4);

        watch.close();
        probe(IPV4);

        assertThat(timers.waiting()).isZero();
        assertThat(openTables).isZero();
        assertThat(samples).hasSize(2);
    }

    @Test
    void failureReportsNoLossAndIsRetried() {
        listening.add(IPV4);
        probe(IPV4);
        denied = true;
        advance(150);
        assertThat(samples).containsExactly(true);
        assertThat(watcher.watched()).isZero();
        assertThat(openTables).isZero();

        denied = false;
        listening.clear();
        timers.advance(PortWatcher.RETRY_DELAY);

        assertThat(samples).containsExactly(true, false);
    }

    @Test
    void closedWatcherReportsNothing() {
        probe(IPV4);
        watcher.close();
        listening.add(IPV4);
        probe(IPV4);

        assertThat(samples).containsExactly(false);
        assertThat(openTables).isZero();
    }

    @Test
    void addressesOfAllInterfacesAreLocal() throws IOException {
        OwnAddresses own = new OwnAddresses(clock);

        assertThat(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses))
                .isNotEmpty()
                .allMatch(own);
        assertThat(own).accepts(GoAddress.of("127.9.9.9")).rejects(REMOTE.getAddress());
    }
}

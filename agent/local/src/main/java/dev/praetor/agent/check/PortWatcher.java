package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.socket.AddressFilter;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells checks whether their local ports have a listener. It polls one table for all of them, and only while a check has
 * such a port. Nothing is sent to the programs.
 *
 * <p>A check's port is the first one that its last probe dialed. Reading it from the definition instead would take a parser
 * for each check type and a second DNS lookup, and would miss a check that runs through a proxy.
 *
 * <p>Thread-safe. Polls follow one another, and the running one owns the table. Observers are called without the lock.
 */
final class PortWatcher implements AutoCloseable {

    private static final long POLL_MILLIS = 250;

    /** A machine with thousands of listeners is polled less often, so that the cost stays the same. */
    private static final int LISTENERS_PER_INTERVAL = 1000;

    /** A failure may pass, as a lack of file descriptors does. */
    static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    interface Opener {
        /** May block. */
        ListenerTable open() throws IOException;
    }

    interface Observer {
        /** Called once after each probe, and whenever any listener on the machine has changed. Must not block. */
        void onListener(boolean present);
    }

    private record Target(List<InetSocketAddress> addresses, Observer observer) {}

    private final Opener opener;
    private final Predicate<InetAddress> isLocal;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final Map<Watch, Target> targets = new HashMap<>();

    /** The targets that have been probed since the last poll. */
    @GuardedBy("this")
    private final Map<Watch, Target> probed = new HashMap<>();

    @GuardedBy("this")
    private boolean polling;

    @GuardedBy("this")
    private boolean closed;

    private volatile @Nullable ListenerTable table;
    private volatile boolean warned;

    /** @param executor runs blocking tasks */
    PortWatcher(Opener opener, Predicate<InetAddress> isLocal, Timers timers, Executor executor) {
        this.opener = opener;
        this.isLocal = isLocal;
        this.timers = timers;
        this.executor = executor;
    }

    /** One check's port. As the filter of the check's connections, it sees their addresses and allows all of them. */
    final class Watch implements AddressFilter {

        private final AtomicReference<@Nullable List<InetSocketAddress>> dialed = new AtomicReference<>();
        private volatile boolean ended;

        @Override
        public List<InetSocketAddress> allowed(List<InetSocketAddress> addresses) {
            dialed.compareAndSet(null, addresses);
            return addresses;
        }

        @Override
        public boolean isUnrestricted() {
            return true;
        }

        /** Watches the local addresses that the probe dialed, if any. May block. */
        void afterProbe(Observer observer) {
            List<InetSocketAddress> addresses = dialed.getAndSet(null);
            if (addresses == null) {
                // An overlapping probe has taken them.
                resample(this);
            } else {
                List<InetSocketAddress> local = addresses.stream()
                        .filter(address -> isLocal.test(address.getAddress()))
                        .toList();
                update(this, local.isEmpty() ? null : new Target(local, observer));
            }
        }

        void close() {
            ended = true;
            update(this, null);
        }
    }

    Watch newWatch() {
        return new Watch();
    }

    /** Returns the number of checks whose ports are being watched. */
    synchronized int watched() {
        return table == null ? 0 : targets.size();
    }

    private synchronized void resample(Watch watch) {
        Target target = targets.get(watch);
        if (target != null) {
            probed.put(watch, target);
        }
    }

    private synchronized void update(Watch watch, @Nullable Target target) {
        if (target == null || watch.ended || closed) {
            targets.remove(watch);
            probed.remove(watch);
            return;
        }
        targets.put(watch, target);
        probed.put(watch, target);
        if (!polling) {
            polling = true;
            openAfter(Duration.ZERO);
        }
    }

    /** The first poll may block, so only the later ones run on the timer's thread. */
    private void openAfter(Duration delay) {
        timers.schedule(delay, () -> executor.execute(() -> Tasks.run("watch_ports", this::poll)));
    }

    private void poll() {
        if (stopIfIdle()) {
            return;
        }
        try {
            ListenerTable current = table;
            boolean opened = current == null;
            if (current == null) {
                current = opener.open();
                table = current;
            }
            for (Target target : takeAffected(current.refresh() || opened)) {
                target.observer().onListener(target.addresses().stream().anyMatch(current::serves));
            }
            timers.schedule(Duration.ofMillis(POLL_MILLIS * (1 + current.size() / LISTENERS_PER_INTERVAL)), this::poll);
        } catch (IOException | RuntimeException | Error cause) {
            closeTable();
            warnOnce(cause);
            openAfter(RETRY_DELAY);
        }
    }

    private synchronized boolean stopIfIdle() {
        if (targets.isEmpty()) {
            closeTable();
            polling = false;
        }
        return !polling;
    }

    private synchronized List<Target> takeAffected(boolean all) {
        if (!all && probed.isEmpty()) {
            return List.of();
        }
        List<Target> affected = List.copyOf((all ? targets : probed).values());
        probed.clear();
        return affected;
    }

    private void closeTable() {
        ListenerTable current = table;
        table = null;
        if (current != null) {
            current.close();
        }
    }

    private void warnOnce(Throwable cause) {
        if (!warned) {
            warned = true;
            LOG.atWarn()
                    .addKeyValue("error", cause.getMessage())
                    .log("Cannot list the listening ports, so checks notice a crash or restart only at their next"
                            + " interval. In a sandbox, allow AF_NETLINK sockets");
        }
    }

    /** Ends all watches. The next poll closes the table. */
    @Override
    public synchronized void close() {
        closed = true;
        targets.clear();
        probed.clear();
    }
}

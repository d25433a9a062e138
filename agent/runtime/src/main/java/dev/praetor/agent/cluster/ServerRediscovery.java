package dev.praetor.agent.cluster;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the {@code retry_join} addresses again while a client agent knows no live server. Gossip only reconnects to the
 * addresses of failed members, so it never finds servers that were replaced elsewhere. These attempts do not count
 * toward {@code retry_max}. Thread-safe.
 */
final class ServerRediscovery {

    private static final Logger LOG = LoggerFactory.getLogger("agent");
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    private final List<String> addresses;
    private final Duration interval;
    private final BooleanSupplier noServers;
    private final Function<List<String>, Reply<Integer>> join;
    private final Timers timers;
    private volatile boolean stopped;

    ServerRediscovery(
            RetryJoin.Plan plan,
            BooleanSupplier noServers,
            Function<List<String>, Reply<Integer>> join,
            Timers timers) {
        this.addresses = plan.addresses();
        this.interval = plan.interval().compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : plan.interval();
        this.noServers = noServers;
        this.join = join;
        this.timers = timers;
    }

    /** Checks after each interval from now on. Call once, after the first successful join. */
    void start() {
        if (!addresses.isEmpty()) {
            scheduleNext();
        }
    }

    private void scheduleNext() {
        timers.schedule(interval, () -> {
            if (!stopped && !Tasks.run("server_rediscovery", this::check)) {
                scheduleNext();
            }
        });
    }

    private void check() {
        if (!noServers.getAsBoolean()) {
            scheduleNext();
            return;
        }
        LOG.warn("No live servers are known, trying the retry_join addresses again");
        join.apply(addresses).whenDone(_ -> scheduleNext());
    }

    void stop() {
        stopped = true;
    }
}

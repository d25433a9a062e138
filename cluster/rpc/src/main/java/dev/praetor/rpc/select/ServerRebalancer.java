package dev.praetor.rpc.select;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.TestSpeedup;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.ServerAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Switches to another server every two to three minutes, so that new servers get their share of RPCs. The new server
 * must respond to a ping (wire-rpc.md 4.1). Runs on the timer thread and on reply threads.
 */
public final class ServerRebalancer implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMinutes(2);
    private static final Duration JITTER = Duration.ofMinutes(1);

    /**
     * The retry delay when no server responds, so that a network outage of seconds does not separate datacenters for
     * minutes.
     */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** A group of servers, one of which receives all requests as long as it responds. Thread-safe. */
    public interface Servers {

        /** Returns the candidate servers in random order. */
        List<ServerAddress> shuffled();

        /** Sends future requests to a server that responded. */
        void prefer(ServerAddress server);

        /** Called when no server responded. */
        default void noneResponded() {}
    }

    private final Supplier<List<? extends Servers>> groups;
    private final Function<ServerAddress, Reply<?>> ping;
    private final Timers timers;
    private final RandomGenerator random;
    private final AtomicLong rounds = new AtomicLong();
    private volatile boolean closed;

    /**
     * Does nothing until {@link #start} is called.
     *
     * @param groups supplies the groups for each round; one server is selected from each
     */
    public ServerRebalancer(
            Supplier<List<? extends Servers>> groups,
            Function<ServerAddress, Reply<?>> ping,
            Timers timers,
            RandomGenerator random) {
        this.groups = groups;
        this.ping = ping;
        this.timers = timers;
        this.random = random;
    }

    /** Schedules the first round, one period from now. */
    public void start() {
        timers.schedule(TestSpeedup.shorten(PERIOD.plusNanos(random.nextLong(JITTER.toNanos()))), this::round);
    }

    private void round() {
        if (!closed) {
            long round = rounds.incrementAndGet();
            Tasks.run(
                    "rebalance",
                    () -> groups.get().forEach(servers -> Tasks.run("rebalance", () -> pingAll(servers, round))));
            start();
        }
    }

    /** Pings servers until one responds or the next round starts. */
    private void pingAll(Servers servers, long round) {
        if (rounds.get() == round) {
            tryNext(servers, servers.shuffled().iterator(), round);
        }
    }

    private void tryNext(Servers servers, Iterator<ServerAddress> candidates, long round) {
        if (closed) {
            return;
        }
        if (!candidates.hasNext()) {
            servers.noneResponded();
            timers.schedule(RETRY_DELAY, () -> pingAll(servers, round));
            return;
        }
        ServerAddress candidate = candidates.next();
        ping.apply(candidate).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<?>) {
                servers.prefer(candidate);
            } else {
                tryNext(servers, candidates, round);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
    }
}

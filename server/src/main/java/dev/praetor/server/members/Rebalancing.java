package dev.praetor.server.members;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.route.Methods;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.PeerClient;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Has another server asked every two to three minutes, so that servers which come get their share; one that answers a ping (wire-rpc.md 4.1). Runs on the timers'
 * thread and on those of replies.
 */
public final class Rebalancing implements AutoCloseable {

    private static final Duration PERIOD = Duration.ofMinutes(2);
    private static final Duration JITTER = Duration.ofMinutes(1);
    private static final Duration PING = Duration.ofSeconds(10);

    /** Until servers are asked again of which none answered: a network that was cut for seconds is not to part datacenters for minutes. */
    private static final Duration UNTIL_AGAIN = Duration.ofSeconds(10);

    /** Servers of which one gets all requests as long as it answers. Any thread. */
    public interface Servers {

        /** Those that may be asked, in a random order. */
        List<ServerAddress> shuffled();

        /** A server answered: it gets the requests from now on. */
        void prefer(ServerAddress server);

        /** None of them answered. */
        void fellSilent();
    }

    private final Supplier<List<? extends Servers>> groups;
    private final PeerClient client;
    private final Timers timers;
    private final RandomGenerator random;
    private final AtomicLong rounds = new AtomicLong();
    private volatile boolean closed;

    /**
     * Nothing happens before {@link #begin}.
     *
     * @param groups asked for in each round; one server of each gets a turn
     */
    public Rebalancing(
            Supplier<List<? extends Servers>> groups, PeerClient client, Timers timers, RandomGenerator random) {
        this.groups = groups;
        this.client = client;
        this.timers = timers;
        this.random = random;
    }

    /** The first round comes after a period. */
    public void begin() {
        timers.schedule(PERIOD.plusNanos(random.nextLong(JITTER.toNanos())), this::round);
    }

    private void round() {
        if (!closed) {
            long round = rounds.incrementAndGet();
            Tasks.run(
                    "rebalance",
                    () -> groups.get().forEach(servers -> Tasks.run("rebalance", () -> tryAll(servers, round))));
            begin();
        }
    }

    /** Asks servers until one answers; the next round takes over from this one. */
    private void tryAll(Servers servers, long round) {
        if (rounds.get() == round) {
            tryNext(servers, servers.shuffled().iterator(), round);
        }
    }

    private void tryNext(Servers servers, Iterator<ServerAddress> candidates, long round) {
        if (closed) {
            return;
        }
        if (!candidates.hasNext()) {
            servers.fellSilent();
            timers.schedule(UNTIL_AGAIN, () -> tryAll(servers, round));
            return;
        }
        ServerAddress candidate = candidates.next();
        client.call(candidate, Methods.STATUS_PING, Nothing.INSTANCE, PING).whenDone(outcome -> {
            if (outcome instanceof Outcome.Success<Nothing>) {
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

package dev.praetor.agent.client.heartbeat;

import dev.praetor.model.heartbeat.HeartbeatTimings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The addresses at which an agent without gossip may reach a server, and the order in which it tries them.
 *
 * <p>The <em>configured</em> addresses come from {@code retry_join}, and the <em>learned</em> ones from the servers. Behind
 * a load balancer, every learned address may be unreachable, and each costs a timeout. So the two kinds take turns,
 * starting with the kind that last worked. If that was a configured address, those get two attempts per turn, because a
 * load balancer may choose the same frozen server again. An address of both kinds counts as learned, so that the servers
 * in {@code retry_join} do not delay the load balancer next to them. Not thread-safe.
 */
final class ServerCandidates {

    /** Cloud auto-join finds new addresses whenever servers are replaced, so the oldest are dropped. */
    static final int MAX_CONFIGURED = 64;

    /** Enough for a healthy server to respond, so that most attempts cost only one handshake. */
    private static final Duration MIN_STAGGER = Duration.ofMillis(200);

    private final RandomGenerator random;

    // The next address to try comes first.
    private final List<InetSocketAddress> configured = new ArrayList<>();
    private final List<InetSocketAddress> learned = new ArrayList<>();

    /** The configured addresses, with the one that was added longest ago first. */
    private final SequencedSet<InetSocketAddress> byAge = new LinkedHashSet<>();

    private boolean learnedWorked = true;
    private long attempts;

    ServerCandidates(RandomGenerator random) {
        this.random = random;
    }

    void addConfigured(List<InetSocketAddress> addresses) {
        addresses.forEach(byAge::addLast);
        while (byAge.size() > MAX_CONFIGURED) {
            byAge.removeFirst();
        }
        updateConfigured();
    }

    void removeConfigured(Collection<InetSocketAddress> addresses) {
        addresses.forEach(byAge::remove);
        updateConfigured();
    }

    void setLearned(List<InetSocketAddress> addresses) {
        replace(learned, addresses);
        updateConfigured();
    }

    private void updateConfigured() {
        replace(
                configured,
                byAge.stream().filter(address -> !isLearned(address)).toList());
    }

    /** New addresses get a random position, so that agents spread over the servers. */
    private void replace(List<InetSocketAddress> order, Collection<InetSocketAddress> addresses) {
        order.retainAll(addresses);
        for (InetSocketAddress address : addresses) {
            if (!order.contains(address)) {
                order.add(random.nextInt(order.size() + 1), address);
            }
        }
    }

    List<InetSocketAddress> learned() {
        return List.copyOf(learned);
    }

    List<InetSocketAddress> configured() {
        return List.copyOf(configured);
    }

    /** Returns whether an address is known to be a server's own, and so is not a load balancer's. */
    boolean isLearned(InetSocketAddress address) {
        return learned.contains(address);
    }

    /** Returns the number of attempts that make up one round. */
    int size() {
        return configured.size() + learned.size();
    }

    /**
     * Returns the address to try next and counts it as tried, or returns null if there is none.
     *
     * @param busy the addresses that are still being tried. A kind whose next address is busy keeps its turn, and the
     *     other kind goes first
     */
    @Nullable
    InetSocketAddress next(Set<InetSocketAddress> busy) {
        boolean learnedIsNext = learnedWorked ? attempts % 2 == 0 : attempts % 3 == 2;
        InetSocketAddress address = take(learnedIsNext ? learned : configured, busy);
        if (address == null) {
            return take(learnedIsNext ? configured : learned, busy);
        }
        attempts++;
        return address;
    }

    private static @Nullable InetSocketAddress take(List<InetSocketAddress> order, Set<InetSocketAddress> busy) {
        if (order.isEmpty() || busy.contains(order.getFirst())) {
            return null;
        }
        order.add(order.removeFirst());
        return order.getLast();
    }

    /**
     * Returns how long an attempt may stay without a response before the next one starts beside it. With up to three
     * addresses, attempts do not overlap.
     *
     * <p>A round should fit in the time before the agent fails. The least time remains if a response arrives but the
     * next heartbeat is lost: by default, the agent then gives up on its server after 13 of its 18 seconds. A tenth of
     * the rest is a margin for the new server's report. This is no guarantee: a round that repeats an address of the
     * shorter list leaves the last of the longer list to the next round.
     */
    Duration stagger(HeartbeatTimings timings) {
        Duration remaining = timings.expiry().minus(timings.interval()).minus(timings.overdue());
        // The server that failed needs no attempt, and the first of the others starts at once.
        int gaps = Math.max(1, size() - 2);
        Duration share = remaining.multipliedBy(9).dividedBy(10).dividedBy(gaps);
        return share.compareTo(MIN_STAGGER) < 0 ? MIN_STAGGER : share;
    }

    /** Notes that a server responded at an address. When it stops doing so, others of the same kind are next. */
    void worked(InetSocketAddress address) {
        learnedWorked = isLearned(address);
        attempts = 0;
        moveToEnd(address);
    }

    private void moveToEnd(InetSocketAddress address) {
        for (List<InetSocketAddress> order : List.of(configured, learned)) {
            if (order.remove(address)) {
                order.add(address);
            }
        }
    }
}

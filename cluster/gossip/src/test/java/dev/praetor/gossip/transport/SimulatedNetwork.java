package dev.praetor.gossip.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic network in virtual time, for simulations and tests. Events run only inside {@link #advance} or
 * {@link #step}, on the calling thread, in the same order for the same seed. Packets are delayed, lost, duplicated and
 * blocked according to {@link #conditions} and {@link #cut}; streams are only delayed and blocked. Not thread-safe.
 */
public final class SimulatedNetwork {

    /**
     * The conditions on all links.
     *
     * @param loss the fraction of packets that are lost, from 0 to 1
     * @param duplication the fraction of packets that are duplicated, from 0 to 1
     * @param minDelay the minimum delay of a packet and of each direction of a stream
     * @param maxDelay the maximum delay, at least {@code minDelay}
     */
    public record Conditions(double loss, double duplication, Duration minDelay, Duration maxDelay) {

        /** No loss, and a delay of 0.5 to 2 ms. */
        public static final Conditions GOOD = new Conditions(0, 0, Duration.ofNanos(500_000), Duration.ofMillis(2));
    }

    private record Link(InetAddress from, InetAddress to) {}

    private final SplittableRandom random;
    private final EventQueue events = new EventQueue();
    private final Map<InetSocketAddress, SimulatedHost> hosts = new HashMap<>();
    private final Map<String, List<InetAddress>> names = new HashMap<>();
    private final Map<Link, Boolean> cuts = new HashMap<>();
    private Conditions conditions = Conditions.GOOD;
    private long nanos;
    private long packets;
    private @Nullable SimulatedHost lastActive;

    public SimulatedNetwork(long seed) {
        random = new SplittableRandom(seed);
    }

    /**
     * Creates a host at an unused address. Everything that runs on its thread or transport stops with
     * {@link SimulatedHost#crash}.
     */
    public SimulatedHost host(InetSocketAddress address) {
        SimulatedHost host = new SimulatedHost(this, address);
        if (hosts.putIfAbsent(address, host) != null) {
            throw new IllegalArgumentException(address + " is taken");
        }
        return host;
    }

    void remove(SimulatedHost host) {
        hosts.remove(host.address(), host);
    }

    /** Returns the running host at an address, or {@code null}. */
    @Nullable
    SimulatedHost hostAt(InetSocketAddress address) {
        return hosts.get(address);
    }

    /** Registers the addresses of a host name. */
    public void name(String host, List<InetAddress> addresses) {
        names.put(host, List.copyOf(addresses));
    }

    List<InetAddress> resolve(String host) {
        return names.getOrDefault(host, List.of());
    }

    /** Sets the conditions for subsequent traffic. */
    public void conditions(Conditions newConditions) {
        conditions = newConditions;
    }

    Conditions conditions() {
        return conditions;
    }

    /** Cuts the link from one address to another, in that direction only. */
    public void cut(InetAddress from, InetAddress to) {
        cuts.put(new Link(from, to), true);
    }

    /** Restores all links. */
    public void heal() {
        cuts.clear();
    }

    boolean isCut(InetAddress from, InetAddress to) {
        return cuts.containsKey(new Link(from, to));
    }

    SplittableRandom random() {
        return random;
    }

    /** Returns a random delay for one message. */
    Duration delay() {
        long min = conditions.minDelay().toNanos();
        long max = conditions.maxDelay().toNanos();
        return Duration.ofNanos(min == max ? min : random.nextLong(min, max + 1));
    }

    void countPacket() {
        packets++;
    }

    void active(SimulatedHost host) {
        lastActive = host;
    }

    /** Returns the host that ran in the last step, or {@code null} if none did. */
    public @Nullable SimulatedHost lastActive() {
        return lastActive;
    }

    /** Returns the number of packets sent so far. */
    public long packets() {
        return packets;
    }

    /** Returns the elapsed virtual time in nanoseconds. */
    public long nanoTime() {
        return nanos;
    }

    EventQueue.Event schedule(Duration delay, Runnable action) {
        return events.add(nanos, Math.max(0, delay.toNanos()), action);
    }

    void cancel(EventQueue.Event event) {
        events.cancel(event);
    }

    /** Schedules a test action. */
    public void later(Duration delay, Runnable action) {
        schedule(delay, action);
    }

    /** Advances time, running every event that becomes due. */
    public void advance(Duration time) {
        long end = nanos + time.toNanos();
        while (nextDue() <= end) {
            step();
        }
        nanos = end;
    }

    /** Advances time to the next event and runs it. Returns false if there are no events. */
    public boolean step() {
        long due = nextDue();
        Runnable action = events.take();
        if (action == null) {
            return false;
        }
        nanos = Math.max(nanos, due);
        lastActive = null;
        action.run();
        return true;
    }

    /** Returns the time of the next event, or {@link Long#MAX_VALUE} if there is none. */
    public long nextDue() {
        EventQueue.Event event = events.peek();
        return event == null ? Long.MAX_VALUE : event.dueNanos;
    }

    /** Returns all running hosts. */
    public List<SimulatedHost> hosts() {
        return new ArrayList<>(hosts.values());
    }
}

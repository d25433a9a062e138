package dev.praetor.consensus.jraft;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Feeds {@link Stalls} from a timer. Thread-safe. */
final class StallMonitor {

    private final Stalls stalls = new Stalls();
    private final Timers timers;
    private final LongSupplier nanoClock;
    private final Supplier<Duration> electionTimeout;
    private final LongConsumer onTick;
    private volatile boolean running;
    private volatile boolean extending;

    StallMonitor(Timers timers, LongSupplier nanoClock, Supplier<Duration> electionTimeout, LongConsumer onTick) {
        this.onTick = onTick;
        this.timers = timers;
        this.nanoClock = nanoClock;
        this.electionTimeout = electionTimeout;
    }

    void start() {
        running = true;
        tick();
    }

    void stop() {
        running = false;
    }

    /** Returns the milliseconds to add to each timeout, counting a stall that has only just ended. */
    synchronized int allowanceMillis() {
        Duration allowance = running ? stalls.observe(nanoClock.getAsLong(), electionTimeout.get()) : Duration.ZERO;
        extending = allowance.isPositive();
        return (int) allowance.toMillis();
    }

    /** Returns whether the latest allowance was above zero. Cheap enough for every read. */
    boolean isExtending() {
        return extending;
    }

    private void tick() {
        if (running) {
            onTick.accept(nanoClock.getAsLong());
            allowanceMillis();
            timers.schedule(Stalls.INTERVAL, this::tick);
        }
    }
}

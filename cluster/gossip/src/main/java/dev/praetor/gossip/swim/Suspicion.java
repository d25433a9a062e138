package dev.praetor.gossip.swim;

import dev.praetor.base.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The timer within which a suspect must refute. It starts long and shrinks with each independent confirmation
 * (Lifeguard, wire-gossip.md 6.6). Confined to the pool's thread.
 */
final class Suspicion {

    /**
     * The bounds of the timeout.
     *
     * @param expectedConfirmations the number of confirmations that reduce the timeout to the minimum; 0 if none can be
     *     expected, in which case it starts at the minimum
     */
    record Limits(int expectedConfirmations, Duration min, Duration max) {}

    private final PoolThread thread;
    private final Limits limits;
    private final IntConsumer expired;

    /** The first accuser and those that confirmed, of which there are two by default. */
    private final List<String> accusers = new ArrayList<>(3);

    private long startNanos;
    private boolean unheard;
    private Timers.Timeout timeout;

    /**
     * Starts the timer.
     *
     * @param unheard whether the accusation may not have reached any other node
     * @param expired called with the number of confirmations when the timer expires
     */
    Suspicion(PoolThread thread, String accuser, boolean unheard, Limits limits, IntConsumer expired) {
        this.thread = thread;
        this.unheard = unheard;
        this.limits = limits;
        this.expired = expired;
        this.startNanos = thread.nanoTime();
        accusers.add(accuser);
        timeout = thread.schedule(limits.expectedConfirmations() == 0 ? limits.min() : limits.max(), this::expire);
    }

    private void expire() {
        expired.accept(confirmations());
    }

    private int confirmations() {
        return accusers.size() - 1;
    }

    /** Returns whether the suspect may have had no chance to refute. */
    boolean isUnheard() {
        return unheard;
    }

    /** Records a confirmation from another node and returns whether it counted as new. */
    boolean confirm(String accuser) {
        if (confirmations() >= limits.expectedConfirmations() || accusers.contains(accuser)) {
            return false;
        }
        accusers.add(accuser);
        timeout.cancel();
        if (unheard) {
            // The suspect may hear of it only now. Restarting the timer would delay the detection of real failures.
            unheard = false;
            startNanos +=
                    Math.max(0, thread.nanoTime() - startNanos - limits.min().toNanos() / 2);
        }
        Duration elapsed = Duration.ofNanos(thread.nanoTime() - startNanos);
        Duration remaining = Formulas.suspicionRemaining(
                confirmations(), limits.expectedConfirmations(), elapsed, limits.min(), limits.max());
        timeout = thread.schedule(remaining.isNegative() ? Duration.ZERO : remaining, this::expire);
        return true;
    }

    void cancel() {
        timeout.cancel();
    }
}

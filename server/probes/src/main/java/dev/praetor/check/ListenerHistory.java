package dev.praetor.check;

import java.time.Duration;

/**
 * Interprets the samples of one check's local port. Pure; owned by a {@link CheckSchedule}.
 *
 * <p>Some endpoints serve one request and then listen again, such as a shell loop around netcat. Each probe closes their
 * listener, so probing again because of that would feed itself. A listener that closes right after a probe is therefore no
 * evidence. Until a probe leaves it open again, neither is a later loss or a quick return.
 *
 * <p>A program can also crash right after a probe. If its listener survived the probe before, or if only an early probe
 * vouches for the instance, the loss is <i>doubtful</i>: it counts if the listener stays away longer than usual.
 */
final class ListenerHistory {

    /** How long an endpoint that closes after a probe may need to listen again. */
    static final long RELISTEN = Duration.ofSeconds(2).toNanos();

    /** Covers two samples, because a program may need a moment to exit after its response. */
    private static final long RIGHT_AFTER = Duration.ofMillis(500).toNanos();

    enum Event {
        NONE,
        GAIN,
        /** The quick return of a listener that a probe has closed. */
        RETURN,
        LOSS,
        DOUBTFUL_LOSS
    }

    private boolean listening;
    private long changedAt;
    private long probedAt;
    private boolean sampledSinceProbe = true;
    private boolean closesAfterProbes;
    private boolean hasSucceeded;

    /** Whether the listener survived the success before the last one. */
    private boolean survivedBefore;

    private long patience = RELISTEN;

    /** @param hasSucceeded whether a probe is known to have left the listener open */
    ListenerHistory(boolean hasSucceeded, long now) {
        this.hasSucceeded = hasSucceeded;
        this.probedAt = now - RIGHT_AFTER;
    }

    /** Returns how long a probe may keep the endpoint from accepting the next. A short gap does not show in the samples. */
    long recoveryNanos() {
        return keepsListening() ? RIGHT_AFTER : RELISTEN;
    }

    boolean keepsListening() {
        return survivedBefore || (hasSucceeded && !closesAfterProbes);
    }

    /**
     * Assumes a listener, because a program can start, pass a probe and crash between two samples. A port that is
     * forwarded without a listener then looks like one that closes after probes, and gets the same treatment.
     */
    void onSuccess(long now) {
        survivedBefore = hasSucceeded && !closesAfterProbes;
        listening = true;
        closesAfterProbes = false;
        hasSucceeded = true;
        onProbe(now);
    }

    /** Records a probe that may have closed the listener. */
    void onProbe(long now) {
        probedAt = now;
        sampledSinceProbe = false;
    }

    /** Returns how long a doubtful loss must last. */
    long patienceNanos() {
        return patience;
    }

    /** @param unconfirmed whether the check has passed early, and no regular probe has followed */
    Event onSample(boolean present, boolean unconfirmed, long now) {
        boolean rightAfter = !sampledSinceProbe || now - probedAt < RIGHT_AFTER;
        sampledSinceProbe = true;
        if (present == listening) {
            return Event.NONE;
        }
        long lasted = now - changedAt;
        listening = present;
        changedAt = now;
        if (present) {
            boolean quick = closesAfterProbes && lasted < patience;
            patience = closesAfterProbes && !survivedBefore ? Math.max(RELISTEN, 2 * lasted) : RELISTEN;
            return quick ? Event.RETURN : Event.GAIN;
        }
        closesAfterProbes |= rightAfter;
        if (!closesAfterProbes) {
            return Event.LOSS;
        }
        return unconfirmed || survivedBefore ? Event.DOUBTFUL_LOSS : Event.NONE;
    }
}

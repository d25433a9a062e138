package dev.praetor.interop.fault.nemesis;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The evidence that a fault was really injected. A fault can miss without an error, such as a leadership transfer that
 * is rejected or a packet filter that matches nothing, and the run would then pass without having tested it.
 *
 * @param observed whether the effect was seen
 * @param description the expected effect
 */
public record Effect(boolean observed, String description) {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Waits for an effect while the fault lasts, so that a slow machine prolongs the fault instead of missing it. */
    static Effect await(Callable<Boolean> condition, String description) {
        try {
            Awaitility.await().atMost(LIMIT).pollDelay(Duration.ZERO).until(condition);
            return new Effect(true, description);
        } catch (ConditionTimeoutException timeout) {
            return new Effect(false, description);
        }
    }

    /** Returns an effect that needs both. If one is missing, the result describes only that one. */
    Effect and(Effect other) {
        if (observed && other.observed) {
            return new Effect(true, description + ", and " + other.description);
        }
        return observed ? other : this;
    }

    /** Fails unless the effect was observed. */
    public void require(String fault) {
        if (!observed) {
            throw new AssertionError("the fault \"" + fault + "\" was not injected; expected that " + description);
        }
    }
}

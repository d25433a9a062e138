package dev.praetor.check;

import dev.praetor.model.catalog.HealthCheck;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the results of one check's probes mean. Pure; owned by a {@link CheckSchedule}.
 *
 * <p><b>The problem.</b> A status does more than steer traffic: turning critical ends sessions, resets the count of
 * successes, counts toward flap damping and starts the deregistration timeout. Users choose an interval and thresholds
 * with those effects in mind, and expect a quick restart to go unnoticed. Yet callers should stop reaching a crashed
 * program at once.
 *
 * <p><b>The invariant.</b> Only regular probes make a status worse, reset a threshold or move the deregistration
 * timeout. Early probes have two effects, and the next regular result overrules both:
 *
 * <ul>
 *   <li><i>Suspicion.</i> A failure after the port has lost its listener makes the check suspect. It keeps its status,
 *       and a second, critical check keeps traffic away, as during a drain. Any success ends the suspicion, and so does a
 *       critical status. A check that tolerates failures is not suspected, because its owner wants to ride out restarts.
 *   <li><i>An early pass.</i> A success lets a critical check pass, if it needs no further successes. If the regular
 *       probes before and after it fail, the program is probably in a crash loop, and gets no other early pass until a regular probe succeeds.
 *       A new check that needs several successes may get the first from an early probe, which shortens its warm-up.
 * </ul>
 *
 * <p>Letting an early failure set the status, and an early success undo it, does not work: an ended session cannot be
 * undone.
 */
final class Assessment {

    private final Thresholds thresholds;
    private String status;
    private @Nullable String suspicion;

    /** Whether the status is an early pass, which no regular probe has confirmed. */
    private boolean passedEarly;

    /** Whether an early pass has proved wrong since the last regular success. */
    private boolean refuted;

    /** Whether the regular results have made the check critical. */
    private boolean failing;

    /** Whether the check is new, and no result has counted yet. */
    private boolean untried;

    private Assessment(Probe probe, String status, int successes, boolean failsAtOnce) {
        this.thresholds = new Thresholds(probe, successes, failsAtOnce);
        this.status = status;
    }

    /**
     * For a check that has just been registered or loaded. As in Consul, its first failure takes effect at once.
     *
     * @param status the initial status, or that of the check which it replaces
     * @param successes those that count from before
     * @param suspicion that of the check which it replaces, if any
     */
    static Assessment registered(Probe probe, String status, int successes, @Nullable String suspicion) {
        Assessment assessment = new Assessment(
                probe, status, status.equals(HealthCheck.CRITICAL) ? successes : Integer.MAX_VALUE, true);
        assessment.untried = true;
        assessment.suspicion = suspicion;
        return assessment;
    }

    /** For a check that continues from an earlier result. Its thresholds must be reached in full to leave that status. */
    static Assessment resumed(Probe probe, String status) {
        return new Assessment(
                probe,
                status,
                status.equals(HealthCheck.PASSING) ? Integer.MAX_VALUE : 0,
                status.equals(HealthCheck.CRITICAL));
    }

    boolean isCritical() {
        return status.equals(HealthCheck.CRITICAL);
    }

    boolean isUnconfirmed() {
        return passedEarly;
    }

    boolean isSuspect() {
        return suspicion != null;
    }

    /** Returns whether an early success would have an effect. */
    boolean awaitsSuccess() {
        return isSuspect() || mayPassEarly() || startsWarmUp();
    }

    private boolean mayPassEarly() {
        return isCritical() && !refuted && thresholds.hasEnoughSuccesses();
    }

    boolean startsWarmUp() {
        return untried && !thresholds.hasEnoughSuccesses();
    }

    int successes() {
        return thresholds.successes();
    }

    /** Returns whether a failure after a lost listener would make the check suspect. */
    boolean isSuspectable() {
        return !isCritical() && (failing || !thresholds.toleratesFailure());
    }

    CheckUpdate onRegular(CheckResult result) {
        boolean failed = result.status().equals(HealthCheck.CRITICAL);
        refuted = failed && (refuted || (passedEarly && failing));
        passedEarly = false;
        untried = false;
        String next = thresholds.update(result.status());
        if (next != null) {
            status = next;
            failing = isCritical();
        }
        if (!failed || isCritical()) {
            suspicion = null;
        }
        return new CheckUpdate(
                next == null ? null : new CheckResult(next, result.output(), result.inconclusive()), false, suspicion);
    }

    /** @param afterLoss whether the probe was sent because the port lost its listener */
    CheckUpdate onEarly(CheckResult result, boolean afterLoss) {
        if (result.status().equals(HealthCheck.CRITICAL)) {
            if (afterLoss && !isSuspect() && isSuspectable()) {
                suspicion = "The port has lost its listener. " + result.output();
            }
            return new CheckUpdate(null, true, suspicion);
        }
        if (startsWarmUp()) {
            thresholds.countSuccess();
        }
        untried = false;
        if (mayPassEarly()) {
            status = result.status();
            passedEarly = true;
        }
        suspicion = null;
        return new CheckUpdate(result.status().equals(status) ? result : null, true, null);
    }
}

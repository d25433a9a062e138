package dev.praetor.server.flap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The recent failures of one check. Times are monotonic nanoseconds. Pure.
 *
 * @param critical whether the latest report is critical
 * @param turns the last times that the check turned critical, at most three
 * @param lastCritical the time of the last critical report, or of the report that replaced it. Agents send only
 *     changes, so a check has been failing until it is reported otherwise
 */
record FlapState(boolean critical, List<Long> turns, long lastCritical, boolean held) {
    private static final int TURNS_TO_HOLD = 3;

    /** Returns the state of a check without recent failures. */
    static FlapState steady(boolean critical) {
        return new FlapState(critical, List.of(), 0, false);
    }

    FlapState report(boolean nowCritical, long now, Duration window) {
        List<Long> recent = new ArrayList<>(turns);
        recent.removeIf(turn -> now - turn >= window.toNanos());
        boolean turned = nowCritical && !critical;
        if (turned) {
            recent.add(now);
        }
        if (recent.size() > TURNS_TO_HOLD) {
            recent.removeFirst();
        }
        return new FlapState(
                nowCritical,
                List.copyOf(recent),
                critical || nowCritical ? now : lastCritical,
                (held && !isExpired(now, window)) || (turned && recent.size() == TURNS_TO_HOLD));
    }

    /** Returns whether any hold is over and no failure counts toward the next one. */
    boolean isExpired(long now, Duration window) {
        return held
                ? now - lastCritical >= window.toNanos()
                : turns.isEmpty() || now - turns.getLast() >= window.toNanos();
    }
}

package dev.praetor.model.doctor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a check saw, before a fix is chosen.
 *
 * @param id the check
 * @param problem null if the check passed
 * @param subjects the names that the fix mentions; see each {@link Problem}
 */
public record Observation(String id, @Nullable Problem problem, String message, List<String> subjects) {

    public static Observation ok(String id, String message) {
        return new Observation(id, null, message, List.of());
    }

    public String level() {
        return problem == null ? "ok" : problem.level();
    }
}

package dev.praetor.agent.check;

import dev.praetor.agent.local.Origin;
import org.jspecify.annotations.Nullable;

/**
 * The policy for script checks.
 *
 * @param all allows script checks from any source ({@code enable_script_checks})
 * @param configured allows script checks from config files ({@code enable_local_script_checks})
 */
public record ScriptPermission(boolean all, boolean configured) {

    private static final String DISABLED = "Scripts are disabled on this agent from remote calls; to enable,"
            + " configure 'enable_script_checks' to true";
    private static final String LOCAL_DISABLED = "Scripts are disabled on this agent; to enable, configure"
            + " 'enable_script_checks' or 'enable_local_script_checks' to true";

    /** Returns why a script check from this origin may not run, or {@code null} if it may. */
    public @Nullable String rejection(Origin origin) {
        if (all) {
            return null;
        }
        if (origin == Origin.API) {
            return DISABLED;
        }
        return configured ? null : LOCAL_DISABLED;
    }
}

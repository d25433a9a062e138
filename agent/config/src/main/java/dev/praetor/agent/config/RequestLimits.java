package dev.praetor.agent.config;

/**
 * A server's global rate limits ({@code limits.request_limits}; config.md section 3). Reloadable.
 *
 * @param readRate reads per second; infinite, the default, for no limit
 * @param writeRate writes per second; infinite, the default, for no limit
 */
public record RequestLimits(Mode mode, double readRate, double writeRate) {

    /** How requests over the limit are handled. */
    public enum Mode {
        /** No limit is applied. This is the default. */
        DISABLED,

        /** They are served and logged. */
        PERMISSIVE,

        /** They are rejected. */
        ENFORCING
    }
}

package dev.praetor.agent.config;

import dev.praetor.agent.config.key.RpcKeys;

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

    static RequestLimits of(Settings settings) {
        Mode mode = switch (settings.get(RpcKeys.REQUEST_LIMITS_MODE)) {
            case "permissive" -> Mode.PERMISSIVE;
            case "enforcing" -> Mode.ENFORCING;
            default -> Mode.DISABLED;
        };
        return new RequestLimits(mode, rate(settings.get(RpcKeys.READ_RATE)), rate(settings.get(RpcKeys.WRITE_RATE)));
    }

    private static double rate(double configured) {
        return configured < 0 ? Double.POSITIVE_INFINITY : configured;
    }
}

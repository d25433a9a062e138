package dev.praetor.model.connect;

import java.util.List;

/** The Envoy releases that Praetor works with. The numbers are minor versions of Envoy 1. */
public final class EnvoyVersions {

    /** Newest first. Nomad runs the first one. */
    public static final List<String> RECOMMENDED = List.of("1.39.3", "1.38.3", "1.37.4", "1.36.8");

    public static final int OLDEST_ADMITTED = 31;
    public static final int NEWEST_TESTED = 39;

    private static final int OLDEST_TESTED = 36;

    private EnvoyVersions() {}

    public static boolean isTooOld(long major, long minor) {
        return major < 1 || (major == 1 && minor < OLDEST_ADMITTED);
    }

    public static boolean isTested(long major, long minor) {
        return major == 1 && minor >= OLDEST_TESTED && minor <= NEWEST_TESTED;
    }
}

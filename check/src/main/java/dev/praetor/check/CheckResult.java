package dev.praetor.check;

/** The result of one check run. */
public record CheckResult(String status, String output) {

    public static final String PASSING = "passing";
    public static final String WARNING = "warning";
    public static final String CRITICAL = "critical";

    public static CheckResult passing(String output) {
        return new CheckResult(PASSING, output);
    }

    public static CheckResult warning(String output) {
        return new CheckResult(WARNING, output);
    }

    public static CheckResult critical(String output) {
        return new CheckResult(CRITICAL, output);
    }
}

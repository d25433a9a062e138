package dev.praetor.migration.plan;

/** The operation in progress, and the result of the last one. */
final class Progress {

    private String step = "";
    private String error = "";
    private long rehearsalMs;
    private String method = "";
    private String methodReason = "";

    /** Returns the step in progress, or an empty string. */
    String step() {
        return step;
    }

    String error() {
        return error;
    }

    long rehearsalMs() {
        return rehearsalMs;
    }

    String method() {
        return method;
    }

    String methodReason() {
        return methodReason;
    }

    /** Records how the takeover moves the state, and why. */
    void choose(String chosen, String reason) {
        method = chosen;
        methodReason = reason;
    }

    /** Forgets the results of the last operation. */
    void begin() {
        rehearsed(0);
        choose("", "");
    }

    void enter(String next) {
        step = next;
        error = "";
    }

    void rehearsed(long millis) {
        rehearsalMs = millis;
    }

    /** Reports why the current step is being retried. */
    void stall(String reason) {
        error = reason;
    }

    void succeed() {
        enter("");
    }

    void fail(String reason) {
        step = "";
        error = reason;
    }
}

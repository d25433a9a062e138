package dev.praetor.model.migration;

import dev.praetor.model.wire.GoStruct;

/**
 * The comparison of the state that Praetor took over with Consul's final state.
 *
 * @param result {@link #PENDING}, {@link #EQUAL}, {@link #DIFFERENT} or {@link #UNCHECKED}
 * @param detail the first difference, or why there was no comparison; it has no values or secrets
 * @param server the Praetor server that has the snapshot of Consul's final state; empty if none was saved
 * @param snapshot the snapshot's path on that server
 */
@GoStruct("TakeoverCheck")
public record TakeoverCheck(String result, String detail, String server, String snapshot) {

    public static final String PENDING = "pending";
    public static final String EQUAL = "equal";
    public static final String DIFFERENT = "different";
    public static final String UNCHECKED = "unchecked";

    public static final TakeoverCheck STARTED = new TakeoverCheck(PENDING, "", "", "");

    public static final String ADVICE =
            "Check the keys, locks and registrations that changed during the takeover, and correct them. If a snapshot"
                    + " was saved, restore it on an isolated dev agent to read Consul's values; restoring it here would"
                    + " undo all later writes";

    /** Returns a copy with the outcome, unless there already is one. */
    public TakeoverCheck finish(String outcome, String reason) {
        return result.equals(PENDING) ? new TakeoverCheck(outcome, reason, server, snapshot) : this;
    }

    /** Returns whether the check has ended without showing that the states are equal. */
    public boolean failed() {
        return !result.equals(PENDING) && !result.equals(EQUAL);
    }

    /** Describes the outcome and the snapshot's location, without a final period. */
    public String describe() {
        String outcome = switch (result) {
            case PENDING -> "The comparison with Consul's final state has not finished";
            case EQUAL -> "The state that Praetor took over equals Consul's final state";
            case DIFFERENT -> "The state that Praetor took over differs from Consul's final state: " + detail;
            default -> "The state that Praetor took over could not be checked: " + detail;
        };
        if (snapshot.isEmpty()) {
            return failed() ? outcome + ". No snapshot was saved" : outcome;
        }
        return outcome + ". The snapshot is " + snapshot + " on " + server;
    }
}

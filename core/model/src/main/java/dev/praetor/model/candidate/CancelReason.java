package dev.praetor.model.candidate;

import java.util.stream.Stream;

/** Why a job canceled its candidate. History takes no free text, because a canary's error message can quote values. */
public enum CancelReason {
    NONE("", "canceled"),
    REJECTED("rejected", "failed: a canary rejected the change"),
    UNHEALTHY("unhealthy", "failed: a canary's health got worse"),
    RESTART_NEEDED("restart-needed", "failed: a canary is stopped or needs a restart"),
    UNCONFIRMED("unconfirmed", "failed: the canaries did not confirm that the change works"),
    STORE_FAILED("store-failed", "failed: the canaries passed, but the change could not be stored"),
    DRAINED("drained", "interrupted: a canary was drained"),
    INTERRUPTED("interrupted", "canceled: the job was interrupted");

    private final String text;
    private final String outcome;

    CancelReason(String text, String outcome) {
        this.text = text;
        this.outcome = outcome;
    }

    /** Returns {@link #NONE} for an unknown name, because a newer job must still be able to cancel. */
    public static CancelReason parse(String text) {
        return Stream.of(values())
                .filter(reason -> reason.text.equals(text))
                .findFirst()
                .orElse(NONE);
    }

    /** Returns the name in the HTTP API. */
    public String text() {
        return text;
    }

    /** Returns the description in history. */
    public String outcome() {
        return outcome;
    }
}

package dev.praetor.model.join;

import dev.praetor.base.go.GoQuote;

/** The errors of join requests. The prefix determines the error code. */
public final class JoinErrors {

    /** The prefix of errors with status 400. */
    public static final String INVALID = "Invalid request: ";

    /** The prefix of errors with status 409. */
    public static final String CONFLICT = "Conflict: ";

    /** The same for every unusable token, so that a caller without one learns nothing. */
    public static final String BAD_TOKEN = "Permission denied: the join token is invalid, expired or used up";

    public static final String NO_AUTHORITY = CONFLICT + "this cluster was not created with praetor init";

    public static final String OTHER_PHASE = CONFLICT + "the CA rotation is in another phase; try again";

    private JoinErrors() {}

    public static String notEnrolled(String node) {
        return "Permission denied: node " + GoQuote.quote(node)
                + " was removed from the cluster or replaced; join it again with a new join token";
    }
}

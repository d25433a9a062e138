package dev.praetor.server.feature;

import java.util.List;

/** A server cannot become a Raft peer, because it lacks features that the cluster has used. */
public final class MissingFeaturesException extends RuntimeException {

    private static final long serialVersionUID = 1;

    MissingFeaturesException(List<String> missing) {
        super("it must be upgraded to support features that the cluster uses: " + String.join(", ", missing));
    }
}

package dev.praetor.consensus;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.ForkEvidence;
import java.util.function.Function;

/**
 * A member's evidence of a fork: two logs with the same cluster ID that have committed different entries, as after a
 * server was restored from an old copy. Thread-safe and non-blocking.
 */
public interface Forks {
    ForkEvidence evidence();

    /** Sets a check that must succeed for a node ID before this member adds that server. */
    void beforeAdding(Function<String, Reply<Void>> check);
}

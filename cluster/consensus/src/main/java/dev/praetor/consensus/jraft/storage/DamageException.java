package dev.praetor.consensus.jraft.storage;

import dev.praetor.consensus.ConsensusStartException;
import org.jspecify.annotations.Nullable;

/** Thrown when a Raft file is corrupt, unreadable, missing or out of date, as opposed to inaccessible. */
public final class DamageException extends ConsensusStartException {
    private static final long serialVersionUID = 1;

    private final String damage;

    /**
     * @param damage names the file and the problem
     * @param remedy appended to the message; says what to do if no other server can supply the data
     */
    public DamageException(String damage, String remedy, @Nullable Throwable cause) {
        super(damage + remedy, cause);
        this.damage = damage;
    }

    public String damage() {
        return damage;
    }
}

package dev.praetor.migration.plan;

import dev.praetor.migration.raft.ConsulLog;
import dev.praetor.model.migration.ConsulLogEntry;
import dev.praetor.model.migration.ConsulServerLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The {@link Effects} that follow Consul's log. Praetor's copy of Consul's state is called the replica. */
public interface LogEffects {

    /** A snapshot that a Consul server has taken. It is discarded with the next one, or when the operation ends. */
    interface Snapshot {
        long index();

        /** Compares the snapshot with the replica, which must be at its index, and describes the first difference. */
        Optional<String> difference() throws IOException;
    }

    /** Passes the requests of Consul's leader to the log, until that is closed. */
    void follow(ConsulLog log, List<ConsulServerLog> voters) throws IOException;

    /** Declares the copy that has just been restored to be the replica at this index. */
    void startReplica(long index) throws IOException;

    /**
     * Applies the committed entries that follow the replica's index. After a failure, the
     * replica must be copied again.
     */
    void replay(List<ConsulLogEntry> entries) throws IOException;

    Snapshot snapshot(ConsulServerLog server) throws IOException;

    /** Waits for a limited time until Praetor's reachable servers have applied what their leader has. */
    void awaitStandbys() throws IOException;

    /**
     * Returns the replica's index, or 0 if it is not valid. It runs during the pause, and takes constant time.
     *
     * @throws IOException if the replica has grown too close to the quota
     */
    long checkReplica() throws IOException;
}

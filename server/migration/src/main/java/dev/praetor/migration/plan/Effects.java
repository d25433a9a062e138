package dev.praetor.migration.plan;

import dev.praetor.migration.raft.AppendEntries;
import dev.praetor.migration.raft.InstallSnapshot;
import dev.praetor.migration.raft.RaftResponse;
import dev.praetor.model.migration.ConsulServerLog;
import dev.praetor.model.migration.MigrationRecord;
import dev.praetor.model.operator.RaftStats;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The operations that the state machine requests through a {@link Call}. It never invokes them itself. An operation
 * that fails or times out may still take effect, at any later time if it is a message to Consul. Operations that change
 * Praetor's cluster take effect in order, and only during the leader's term.
 */
public interface Effects {

    /** Praetor's state at one index, in Consul's snapshot format. */
    interface State {
        long index();

        long size();

        InputStream open() throws IOException;

        /** Names the routes and permissions that Consul's release would lose, or returns an empty string. */
        String losses();

        /** Names the agents without gossip, which Consul's servers cannot serve, or returns an empty string. */
        String agentsWithoutGossip();
    }

    /** A snapshot file on one of Praetor's servers. */
    record SavedState(String server, String path) {}

    /** Runs the preflight checks, and returns Consul's voters without log positions. */
    List<ConsulServerLog> preflight() throws IOException;

    RaftResponse append(ConsulServerLog server, AppendEntries request) throws IOException;

    /** Reads a server's term and last index, and changes nothing. */
    default RaftResponse readTerm(ConsulServerLog server) throws IOException {
        return append(server, AppendEntries.readTerm());
    }

    RaftResponse install(ConsulServerLog server, InstallSnapshot request, State state) throws IOException;

    void timeoutNow(ConsulServerLog server) throws IOException;

    /** Returns the index and term of a server's last log entry, ignoring any snapshot. */
    RaftStats stats(ConsulServerLog server) throws IOException;

    /** Returns the Consul servers that are alive in the LAN pool, without log positions. */
    List<ConsulServerLog> liveServers() throws IOException;

    ConsulView inspect(ConsulServerLog server) throws IOException;

    /** Returns the IDs of the voters in a server's latest configuration. */
    Set<String> voters(ConsulServerLog server) throws IOException;

    LogEffects log();

    /** Takes a stale snapshot, restores it unless it is older than {@code minIndex}, and returns its index. */
    long copy(ConsulServerLog server, long minIndex) throws IOException;

    /** Durably saves a server's snapshot, or returns nothing if its index is not the cut. */
    Optional<SavedState> saveFinalState(ConsulServerLog server, long cut) throws IOException;

    /** Returns the first difference between a saved snapshot and Praetor's state when it committed {@code sealing}. */
    Optional<String> compareFinalState(SavedState saved) throws IOException;

    State export() throws IOException;

    /** Gives the peers that dial Consul the address of a standby. The fence must follow within seconds. */
    void redirectPeers() throws IOException;

    /** Returns the index that an export would have now. */
    long stateIndex();

    /** Holds requests and waits for writes in flight. The hold ends with the leader's term or a change of phase. */
    void hold() throws IOException;

    void release() throws IOException;

    void commit(MigrationRecord record) throws IOException;
}

package com.alipay.sofa.jraft.core;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.storage.SnapshotExecutor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Reads a node's state without its lock. JRaft syncs the term and vote under that lock, so its own getters block for as
 * long as a disk hangs. Thread-safe.
 */
public record UnlockedNode(NodeImpl node) {
    private static final VarHandle CONFIGURATION;
    private static final VarHandle LOG_MANAGER;
    private static final VarHandle CALLER;
    private static final VarHandle BALLOTS;
    private static final VarHandle SNAPSHOTS;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(NodeImpl.class, MethodHandles.lookup());
            CONFIGURATION = lookup.findVarHandle(NodeImpl.class, "conf", ConfigurationEntry.class);
            LOG_MANAGER = lookup.findVarHandle(NodeImpl.class, "logManager", LogManager.class);
            CALLER = lookup.findVarHandle(NodeImpl.class, "fsmCaller", FSMCaller.class);
            BALLOTS = lookup.findVarHandle(NodeImpl.class, "ballotBox", BallotBox.class);
            SNAPSHOTS = lookup.findVarHandle(NodeImpl.class, "snapshotExecutor", SnapshotExecutor.class);
        } catch (ReflectiveOperationException cause) {
            throw new LinkageError("unsupported JRaft version", cause);
        }
    }

    /** Log indexes. The last entry may not be on disk yet. */
    public record Positions(long last, long committed, long applied) {}

    /** Returns the latest configuration, which must not be modified. It is empty until the log has been read. */
    public ConfigurationEntry configuration() {
        ConfigurationEntry entry = (ConfigurationEntry) CONFIGURATION.getVolatile(node);
        return entry == null ? new ConfigurationEntry() : entry;
    }

    /** Returns {@code fallback} for every index while the node is not running. */
    public Positions positions(long fallback) {
        if (!node.getNodeState().isActive()) {
            return new Positions(fallback, fallback, fallback);
        }
        FSMCaller caller = (FSMCaller) CALLER.get(node);
        long applied = caller.getLastAppliedIndex();
        long committed = caller.getLastCommittedIndex();
        return new Positions(log().getLastLogIndex(), committed, applied);
    }

    /** Returns the commit index of a started node. Unlike {@link #positions}, it does not trail a busy apply thread. */
    public long commitIndex() {
        return ((BallotBox) BALLOTS.get(node)).getLastCommittedIndex();
    }

    /** Returns the first entry that a leader has yet to commit, or 0 if there is none or the node does not lead. */
    public long firstUncommitted() {
        State state = node.getNodeState();
        if (state != State.STATE_LEADER && state != State.STATE_TRANSFERRING) {
            return 0;
        }
        long next = commitIndex() + 1;
        return next <= log().getLastLogIndex() ? next : 0;
    }

    /** Returns whether the node is downloading or loading a leader's snapshot. */
    public boolean isInstallingSnapshot() {
        return node.getNodeState().isActive() && ((SnapshotExecutor) SNAPSHOTS.get(node)).isInstallingSnapshot();
    }

    /** Returns the log, including the entries that are not on disk yet. */
    public LogManager log() {
        return (LogManager) LOG_MANAGER.get(node);
    }
}

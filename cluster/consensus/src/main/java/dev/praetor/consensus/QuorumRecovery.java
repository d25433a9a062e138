package dev.praetor.consensus;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.recovery.ForcedPeers;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.RecoveryDecision;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.CommandType;
import java.io.IOException;
import java.util.Set;

/** The operations with which a running member recovers from lost quorum. Thread-safe. */
public interface QuorumRecovery {
    /** Returns this member's cluster ID, log position and configuration. */
    RaftPosition position();

    Forks forks();

    /**
     * Returns the state after every entry in the local log, committed or not. A member that restarts without a leader
     * applies nothing beyond its last snapshot, so its published state can be much older. Blocks.
     *
     * @param skipped commands whose effects the caller does not need
     * @throws dev.praetor.base.memory.MemoryLimitException if the result does not fit beside the published state
     */
    StateSnapshot loggedState(Set<CommandType> skipped) throws IOException;

    /**
     * Moves this member to the decision's generation. The decision is on disk when this returns, and a restart resumes
     * the recovery. Blocks while it is written.
     *
     * @return on the decision's leader, completes when it is ready to add the other survivors; on the other survivors,
     *     completes at once
     * @throws IllegalStateException if the member's generation is not lower, or its log has grown beyond the decision's
     *     last index; nothing was changed
     */
    Reply<Void> adopt(RecoveryDecision decision);

    /**
     * Moves this member to the generation that another server's {@code peers.json} has started. Blocks.
     *
     * @throws IllegalStateException if the member's generation is not lower; nothing was changed
     */
    void adopt(ForcedPeers peers);

    /** Lets this member continue beside a later generation, whose handshakes then no longer suspend its elections. */
    void dispute(String newerCluster);

    boolean isDisputed(String newerCluster);

    /** Stops this member until an operator intervenes, because the cluster was recovered without it. Blocks. */
    void retire(String newerCluster);

    /** Keeps this member from voting and campaigning until {@link #resume}. Does not block. */
    void suspendElections();

    /** Makes this member reject writes and exchange no Raft messages until {@link #resume}. */
    void isolate();

    /** Ends the restrictions of a guarded start, {@link #onSuspicion}, {@link #suspendElections} or {@link #isolate}. */
    void resume();

    /**
     * Sets the listener for signs of a recovery: a Raft handshake that names a later generation, which suspends
     * elections on this member, or a long pause of its process, which suspends all its Raft messages. The listener must
     * not block.
     */
    void onSuspicion(Runnable listener);
}

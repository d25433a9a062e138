package dev.praetor.server;

import dev.praetor.consensus.CommitListener;
import dev.praetor.consensus.Consensus;
import dev.praetor.state.machine.StateMachine;

/** Starts a server's Raft node. */
@FunctionalInterface
public interface ConsensusFactory {

    Consensus start(StateMachine machine, CommitListener listener);
}

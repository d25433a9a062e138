package dev.praetor.server.module;

import dev.praetor.consensus.Consensus;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.auth.TokenResolver;
import dev.praetor.protocol.snapshot.SnapshotService;
import dev.praetor.rpc.CallHandler;
import dev.praetor.server.leader.LeaderTasks;
import dev.praetor.server.members.ServerRule;

/**
 * Passes a server's requests to another cluster until its own cluster takes over. The server calls each method once,
 * while it starts, and uses the result in place of the argument.
 */
public interface Relay extends ServerModule {
    /** Returns the rule for Raft peers. */
    ServerRule serverRule();

    /** Adds the barrier to the write chain; {@code WriteChain.over} explains its position. */
    Consensus consensus(Consensus local);

    /** Called only if ACLs are enabled, with the result of {@link #router}. */
    TokenResolver tokens(TokenResolver local, Router router);

    /** Wraps the router for calls from this process. */
    Router router(Router local);

    /** Wraps the handler for calls on the server port. */
    CallHandler calls(CallHandler local);

    SnapshotService snapshots(SnapshotService local);

    /** Called last. The relay must {@linkplain LeaderTasks#refresh refresh} the tasks when the phase or hold changes. */
    void start(LeaderTasks tasks);
}

package dev.praetor.server.peering;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.peering.Peering;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.ChangeSet;
import java.util.concurrent.Executor;

/** The replication streams of one leader term. The gRPC module implements them. Thread-safe. */
public interface PeerStreams {

    /** Called on the apply thread after each commit; must return quickly. */
    void committed(ChangeSet changes);

    /** Returns a peering with the state and activity of its stream. */
    Peering withStatus(Peering peering);

    /** Exchanges a token's secret for a stream secret at the peer. Fails with an {@link RpcException}. */
    Reply<String> exchangeSecret(Peering peering, String establishmentSecret);

    /** Ends all streams. */
    void close();

    /** Creates the streams when a leader first needs them. */
    @FunctionalInterface
    interface Factory {

        /** Creates the streams, which do their work on an executor that runs one task at a time. */
        PeerStreams create(ServerContext context, Executor executor, long term);
    }
}

package dev.praetor.server.journal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.JournalCopyRequest;
import dev.praetor.protocol.Method;
import java.util.List;

/** The other servers in the Raft configuration, for copying journals. Thread-safe. */
public interface JournalPeers {

    /** Returns their node IDs. */
    List<String> ids();

    /** Sends an RPC to one of them. Fails if it is not a peer or does not respond. */
    <R> Reply<R> call(String id, Method<JournalCopyRequest, R> method, JournalCopyRequest request);

    /** Whether this is known to be the only server, so that lost records cannot return. */
    boolean isAlone();
}

package dev.praetor.server.journal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.history.JournalCopy;
import dev.praetor.model.history.JournalCopyRequest;
import java.util.List;

/** The other servers in the Raft configuration, for copying journals. Thread-safe. */
public interface JournalPeers {

    /** Returns their node IDs. */
    List<String> ids();

    /** Requests a page from one of them. Fails if it is not a peer or does not respond. */
    Reply<JournalCopy> copy(String id, JournalCopyRequest request);

    /** Returns whether the server that the request names is one of them, and confirms that it sent the request. */
    Reply<Boolean> confirm(JournalCopyRequest request);

    /** Whether this is known to be the only server, so that lost records cannot return. */
    boolean isAlone();
}

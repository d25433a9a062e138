package dev.praetor.mesh.source;

import dev.praetor.base.reply.Reply;
import dev.praetor.mesh.leaf.LeafKey;
import dev.praetor.model.connect.IssuedCert;
import dev.praetor.model.request.QueryOptions;

/** The agent's leaf certificates. Thread-safe. */
@FunctionalInterface
public interface Leaves {

    /**
     * Reads a certificate and its private key, if the token may have that identity. This is a blocking
     * query on the certificate's modify index. It must not block the calling thread.
     */
    Reply<IssuedCert> read(LeafKey key, QueryOptions options);
}

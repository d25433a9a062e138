package dev.praetor.server.members;

import dev.praetor.rpc.ServerAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Detects RPCs that fail because this agent connects without TLS to a server that requires it. Such a server simply
 * closes the connection, so the RPC fails with {@code EOF}. Thread-safe.
 *
 * @param plaintext whether connections to a server are plaintext
 * @param logged the servers that have already been logged
 */
record PlaintextRpcHint(Predicate<ServerAddress> plaintext, Set<ServerAddress> logged) {

    private static final String REMEDY =
            "the server requires TLS but this agent has none configured: set a certificate and the servers' CA in"
                    + " tls.internal_rpc or tls.defaults (ca_file, cert_file, key_file, verify_outgoing)";

    PlaintextRpcHint(Predicate<ServerAddress> plaintext) {
        this(plaintext, ConcurrentHashMap.newKeySet());
    }

    /**
     * Returns advice for the operator about a failed RPC. Empty if TLS is not the cause or was already reported for
     * this server.
     */
    String remedy(ServerAddress server, String reason) {
        boolean closedByPeer = reason.endsWith("EOF") || reason.endsWith("connection reset by peer");
        return closedByPeer && server.tls() && plaintext.test(server) && logged.add(server) ? REMEDY : "";
    }
}

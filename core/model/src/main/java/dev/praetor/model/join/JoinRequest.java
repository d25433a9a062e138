package dev.praetor.model.join;

import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;

/**
 * The body of {@code POST /v1/praetor/join}.
 *
 * @param secret the join token's secret, in hex
 * @param csr a PEM signing request. Only its key and IP addresses are used
 * @param httpsPort the node's HTTPS port
 * @param noGossip whether the node is a client agent without gossip, which never gets the gossip key
 */
@GoStruct("JoinRequest")
public record JoinRequest(
        String secret,
        String node,
        @Key("CSR") String csr,
        @Key("HTTPSPort") int httpsPort,
        @OmitEmpty boolean noGossip) {

    public JoinRequest(String secret, String node, String csr, int httpsPort) {
        this(secret, node, csr, httpsPort, false);
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "JoinRequest[node=" + node + "]";
    }
}

package dev.praetor.agent.tls;

import dev.praetor.base.go.GoQuote;
import dev.praetor.server.join.NodeClaim;
import io.netty.channel.Channel;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server's RPC and Raft connections with enrolled nodes, which end when a node is revoked. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of closing
public final class NodeConnections {
    private static final Logger LOG = LoggerFactory.getLogger("agent.enrollment");

    /** The type of a URI among subject alternative names (RFC 5280). */
    private static final int URI_NAME = 6;

    private final Map<Channel, NodeClaim> open = new ConcurrentHashMap<>();
    private volatile Predicate<NodeClaim> revoked = _ -> false;

    /** Returns why the peer is rejected, or null after starting to track the connection. */
    @Nullable
    String admit(Channel channel, SSLSession session) {
        NodeClaim claim = claim(session);
        if (claim == null) {
            return null;
        }
        // Track first, so that a concurrent update cannot miss the connection.
        open.put(channel, claim);
        channel.closeFuture().addListener(_ -> open.remove(channel));
        return revoked.test(claim)
                ? "the certificate of node " + GoQuote.quote(claim.name())
                        + " is revoked, because the node was removed or replaced; join it again with a new join token"
                : null;
    }

    /** Closes the connections of revoked nodes, and rejects their new ones. */
    public void enforce(Predicate<NodeClaim> isRevoked) {
        revoked = isRevoked;
        open.forEach((channel, claim) -> {
            if (isRevoked.test(claim) && open.remove(channel) != null) {
                LOG.atInfo().addKeyValue("node", claim.name()).log("closing a connection with a removed node");
                channel.close();
            }
        });
    }

    static @Nullable NodeClaim claim(SSLSession session) {
        try {
            Collection<List<?>> names =
                    ((X509Certificate) session.getPeerCertificates()[0]).getSubjectAlternativeNames();
            return names == null
                    ? null
                    : NodeClaim.of(names.stream()
                            .filter(name -> name.getFirst().equals(URI_NAME))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList());
        } catch (SSLPeerUnverifiedException | CertificateParsingException notANode) {
            return null;
        }
    }
}

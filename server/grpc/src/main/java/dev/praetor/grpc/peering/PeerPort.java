package dev.praetor.grpc.peering;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.base.time.Timers;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTls;
import dev.praetor.base.tls.TlsException;
import dev.praetor.base.tls.TlsLibrary;
import dev.praetor.base.tls.TlsOptions;
import dev.praetor.grpc.Methods;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.peering.PeeringCertificate;
import dev.praetor.protocol.PeeringMethods;
import dev.praetor.protocol.Router;
import dev.praetor.server.ServerNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a server's gRPC TLS port serves under its peering name: the servers' certificate and the stream service, and
 * nothing else, because these clients have no certificates. Thread-safe.
 */
public final class PeerPort {

    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    private final ServerNode node;
    private final Router router;
    private final Clock clock;
    private final Timers timers;

    @GuardedBy("this")
    private @Nullable PeeringCertificate loaded;

    @GuardedBy("this")
    private @Nullable ServerTls tls;

    /** Creates the port of a server. The router must apply the rate limits. */
    public PeerPort(ServerNode node, Router router, Clock clock, Timers timers) {
        this.node = node;
        this.router = router;
        this.clock = clock;
        this.timers = timers;
    }

    /** Returns the servers' certificate, or null unless the cluster has had a peering. */
    public @Nullable PeeringCertificate certificate() {
        return node.peering().leader().certificate();
    }

    /** Returns whether this server accepts streams. A new leader first loads the peerings and gets a certificate. */
    public boolean isReady() {
        return certificate() != null && node.peering().leader().current() != null;
    }

    /** Returns the TLS configuration that presents a certificate. */
    public synchronized ServerTls tls(PeeringCertificate certificate) throws TlsException {
        ServerTls current = tls;
        if (current == null || !certificate.equals(loaded)) {
            Identity identity = Identity.of(
                    certificate.certPem().getBytes(StandardCharsets.UTF_8),
                    certificate.keyPem().getBytes(StandardCharsets.UTF_8));
            current = ServerTls.of(
                    TlsLibrary.fastest(),
                    identity,
                    List.of(),
                    TlsOptions.of(PeerConnector.TLS_VERSIONS),
                    false,
                    List.of(ServerTls.HTTP_2));
            tls = current;
            loaded = certificate;
        }
        return current;
    }

    public Methods methods() {
        return new Methods.Builder()
                .add(StreamProto.EXCHANGE_SECRET, this::exchangeSecret)
                .addBidi(StreamProto.STREAM_RESOURCES, MAX_MESSAGE_BYTES, (_, responder) -> stream(responder))
                .build();
    }

    private void exchangeSecret(Request request, Responder responder) {
        PeeringService.call(
                router,
                PeeringMethods.EXCHANGE_SECRET,
                StreamProto.EXCHANGE_REQUEST.decode(request.message()),
                request,
                responder,
                secret -> StreamProto.EXCHANGE_RESPONSE.encode(new StreamProto.StreamSecret(secret)));
    }

    private Consumer<byte[]> stream(Responder responder) {
        if (node.peering().leader().current() instanceof LeaderStreams streams) {
            return new IncomingStream(streams, responder, clock, timers);
        }
        responder.end(new Status(Code.FAILED_PRECONDITION, "cannot establish a peering stream on a follower node"));
        return _ -> {};
    }
}

package dev.praetor.cli.command.connect.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.tls.CaCertificates;
import dev.praetor.base.tls.ClientTrust;
import dev.praetor.base.tls.Identity;
import dev.praetor.base.tls.ServerTrust;
import dev.praetor.base.tls.TlsContexts;
import dev.praetor.base.tls.TlsException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.connect.SpiffeId;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mutual TLS with a service's current certificate and the mesh's current roots. A renewal applies to new connections
 * and leaves open ones alone. Thread-safe.
 */
final class ServiceTls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("connect.proxy");
    private static final int URI_NAME = 6;
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private record Contexts(SSLContext accepting, Identity identity, ServerTrust servers, String trustDomain) {}

    /** A connection and the verified identity at its other end. */
    record Secured(SSLSocket socket, SpiffeId.Service peer, String serial) {}

    private final CountDownLatch ready = new CountDownLatch(1);
    private final List<Thread> watches = new ArrayList<>();
    private volatile @Nullable Contexts contexts;

    @GuardedBy("this")
    private @Nullable Identity identity;

    @GuardedBy("this")
    private List<X509Certificate> roots = List.of();

    @GuardedBy("this")
    private String trustDomain = "";

    static ServiceTls watch(ConsulClient agent, String service) {
        ServiceTls tls = new ServiceTls();
        tls.watches.add(AgentWatch.byIndex(agent, () -> new Target("/v1/agent/connect/ca/roots"), tls::setRoots));
        tls.watches.add(
                AgentWatch.byIndex(agent, () -> new Target("/v1/agent/connect/ca/leaf/", service), tls::setLeaf));
        return tls;
    }

    private synchronized void setRoots(Map<String, @Nullable Object> body) throws TlsException {
        roots = Fields.objects(body.get("Roots")).stream()
                .flatMap(root -> CaCertificates.certificates(
                        Fields.text(root, "RootCert").getBytes(UTF_8))
                        .stream())
                .toList();
        trustDomain = Fields.text(body, "TrustDomain");
        rebuild();
    }

    private synchronized void setLeaf(Map<String, @Nullable Object> body) throws TlsException {
        identity = Identity.of(
                Fields.text(body, "CertPEM").getBytes(UTF_8),
                Fields.text(body, "PrivateKeyPEM").getBytes(UTF_8));
        rebuild();
        LOG.atInfo()
                .addKeyValue("uri", Fields.text(body, "ServiceURI"))
                .addKeyValue("serial", Fields.text(body, "SerialNumber"))
                .log("Loaded the leaf certificate");
    }

    @GuardedBy("this")
    private void rebuild() throws TlsException {
        if (identity != null && !roots.isEmpty()) {
            contexts = new Contexts(
                    TlsContexts.with(identity, ClientTrust.of(roots)),
                    identity,
                    ServerTrust.ofAnyName(roots),
                    trustDomain);
            ready.countDown();
        }
    }

    void awaitReady() throws InterruptedException {
        ready.await();
    }

    /** Performs the server's side of the handshake. */
    Secured accept(Socket plain, int timeoutMillis) throws IOException {
        Contexts current = Objects.requireNonNull(contexts);
        SSLSocket socket = (SSLSocket) current.accepting().getSocketFactory().createSocket(plain, null, true);
        socket.setNeedClientAuth(true);
        return handshake(plain, socket, current, timeoutMillis);
    }

    /** Performs the client's side of the handshake. The caller must check the peer's identity. */
    Secured connect(Socket plain, int timeoutMillis) throws IOException {
        Contexts current = Objects.requireNonNull(contexts);
        // A new context has no session to resume. Consul's proxy checks intentions only in a full handshake.
        SSLContext context;
        try {
            context = TlsContexts.with(current.identity(), current.servers());
        } catch (TlsException e) {
            throw new SSLException(e.getMessage(), e);
        }
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(plain, plain.getInetAddress().getHostAddress(), plain.getPort(), true);
        return handshake(plain, socket, current, timeoutMillis);
    }

    private static Secured handshake(Socket plain, SSLSocket socket, Contexts current, int timeoutMillis)
            throws IOException {
        socket.setEnabledProtocols(PROTOCOLS);
        // A read timeout would not stop a peer that trickles bytes.
        Thread deadline = Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(timeoutMillis);
                Relay.close(plain);
            } catch (InterruptedException inTime) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            socket.startHandshake();
        } finally {
            deadline.interrupt();
        }
        X509Certificate peer = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        return new Secured(
                socket,
                serviceId(peer, current.trustDomain()),
                peer.getSerialNumber().toString(16));
    }

    private static SpiffeId.Service serviceId(X509Certificate certificate, String trustDomain) throws SSLException {
        try {
            Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
            List<String> uris = names.stream()
                    .filter(name -> name.getFirst().equals(URI_NAME))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
            if (uris.size() == 1
                    && SpiffeId.parse(uris.getFirst()) instanceof SpiffeId.Service id
                    && id.host().equalsIgnoreCase(trustDomain)) {
                return id;
            }
            throw new SSLException("the peer is not a service in the trust domain " + trustDomain + ": " + uris);
        } catch (CertificateParsingException | IllegalArgumentException e) {
            throw new SSLException("invalid peer certificate: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        watches.forEach(Thread::interrupt);
    }
}

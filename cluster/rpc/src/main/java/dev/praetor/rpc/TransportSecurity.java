package dev.praetor.rpc;

import dev.praetor.base.tls.TlsLibrary;
import io.netty.channel.Channel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The TLS policy for inbound and outbound server port connections ({@code tls.internal_rpc}). It is consulted for every
 * connection, so a reload applies to the next one. Thread-safe.
 */
public interface TransportSecurity {

    /** No TLS in either direction. */
    TransportSecurity PLAIN = new PlainTransport();

    /** How TLS was started on an inbound connection. */
    enum Start {
        /** By the TLS first byte. A client certificate is requested if {@link #isRequired} is true. */
        ANNOUNCED,
        /** By the insecure first byte, for agents that have no certificate yet. No client certificate is requested. */
        INSECURE,
        /** Without a first byte, as through mesh gateways. A client certificate is always requested. */
        NATIVE
    }

    /** Returns whether a certificate and CAs are configured, so that native TLS can be accepted. */
    boolean acceptsNativeTls();

    /** Returns whether connections must use TLS with a client certificate ({@code verify_incoming}). */
    boolean isRequired();

    /**
     * Creates the engine for an inbound connection.
     *
     * @throws SSLException if there is no server certificate
     */
    SSLEngine newServerEngine(Start start) throws SSLException;

    /** Returns whether connections to a server use TLS ({@code verify_outgoing}, {@code verify_server_hostname}). */
    boolean usesTls(ServerAddress server);

    /**
     * Creates the engine for an outbound connection. It verifies the server's certificate as configured.
     *
     * @param preferred the JDK is used instead if this library is not available or does not suit the configuration
     */
    SSLEngine newClientEngine(ServerAddress server, TlsLibrary preferred) throws SSLException;

    /**
     * Creates the engine for a connection through a mesh gateway. It always presents a certificate, and verifies that
     * the server's is valid for the SNI name: {@code <node>.server.<datacenter>.<domain>}, without the node if that is
     * {@code *}.
     */
    SSLEngine newGatewayEngine(ServerAddress server, String alpn, TlsLibrary preferred) throws SSLException;

    /**
     * Checks the peer of an inbound or outbound connection for revocation, after the handshake. The channel is closed if
     * the peer is revoked later.
     *
     * @return the reason for rejecting the peer, or {@code null} to accept it
     */
    @Nullable
    String admit(Channel channel, SSLSession session);

    /**
     * Returns the name of the enrolled node that a peer's certificate claims, or {@code null}. The claim is trustworthy
     * only if the handshake required a client certificate.
     */
    @Nullable
    String enrolledNode(SSLSession session);

    /** Describes an inbound or outbound TLS failure for the log. */
    String reason(SSLException failure);

    /**
     * Checks that a client is a server of this datacenter, as Raft requires. With {@code verify_server_hostname}, its
     * certificate must be valid for {@code server.<datacenter>.<domain>}.
     *
     * @param session {@code null} for a connection without TLS
     * @return the reason for rejecting the client, for the log, or {@code null} to accept it
     */
    @Nullable
    String serverRejection(@Nullable SSLSession session);
}

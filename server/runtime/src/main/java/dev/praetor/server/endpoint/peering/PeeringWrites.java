package dev.praetor.server.endpoint.peering;

import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.connect.CARoot;
import dev.praetor.model.connect.IndexedCARoots;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringCertificate;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.PeeringRequest;
import dev.praetor.model.peering.PeeringSecrets;
import dev.praetor.model.peering.PeeringToken;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.peering.RemoteInfo;
import dev.praetor.model.peering.RemoteInfoCodec;
import dev.praetor.model.peering.SecretExchange;
import dev.praetor.model.peering.SecretsWrite;
import dev.praetor.model.peering.TokenRemote;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.ca.provider.Work;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.peering.PeerAddresses;
import dev.praetor.server.peering.PeeringLeader;
import dev.praetor.server.peering.PeeringTokens;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.MetaLimits;
import dev.praetor.state.peering.PeeringStateModule;
import dev.praetor.state.peering.PeeringTables;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/** The peering RPC methods that write. They run on the leader. Thread-safe. */
record PeeringWrites(ServerContext context, PeeringLeader leader) {

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    Reply<RpcResponse<String>> generateToken(PeeringRequest request, Permissions permissions) {
        validate(request);
        for (String address : Objects.requireNonNullElse(request.serverExternalAddresses(), List.<String>of())) {
            if (!PeeringTokens.isAddress(address)) {
                throw new RpcException(PeeringErrors.invalidAddress(address));
            }
        }
        if (context.settings().grpcTlsPort() <= 0) {
            throw new RpcException("TLS for gRPC must be enabled when generating peering tokens");
        }
        List<String> addresses = advertisedAddresses();
        String secret = UUID.randomUUID().toString();
        return roots().then(roots -> leader.ensureCertificate()
                .then(_ -> write(PeeringWrite.GENERATE, newPeering(request).build(), secret, permissions))
                .map(id -> Responses.unshared(PeeringTokens.encode(new PeeringToken(
                        roots.all().stream().map(CARoot::rootCert).toList(),
                        request.serverExternalAddresses(),
                        addresses,
                        serverName(roots),
                        id,
                        secret,
                        new TokenRemote("", context.datacenter(), null))))));
    }

    /** A new leader may not have registered itself in the catalog yet. */
    private List<String> advertisedAddresses() {
        StateSnapshot state = context.proposals().state();
        List<String> addresses = PeerAddresses.advertised(state);
        if (addresses.isEmpty() && PeerAddresses.throughGateways(state)) {
            throw new RpcException(
                    "servers are configured to PeerThroughMeshGateways, but no mesh gateway instances are registered");
        }
        return addresses.isEmpty()
                ? List.of(GoHostPort.join(
                        context.settings().address(), context.settings().grpcTlsPort()))
                : addresses;
    }

    /** The peering is stored before the exchange, because the local mesh gateways learn their route from it. */
    Reply<RpcResponse<Boolean>> establish(PeeringRequest request, Permissions permissions) {
        validate(request);
        Reply<Boolean> established = Work.on(
                        context.tools().readExecutor(), () -> PeeringTokens.decode(request.peeringToken()))
                .then(token -> roots().then(roots -> {
                    if (serverName(roots).equals(token.serverName())) {
                        throw new RpcException(
                                "cannot create a peering within the same cluster " + GoQuote.quote(token.serverName())
                                        + ". Refer to the `exported-services` documentation if you want to export"
                                        + " between partitions without peering");
                    }
                    Peering peering = dialing(request, token);
                    return write(PeeringWrite.ESTABLISH, peering, "", permissions)
                            .then(_ -> leader.streams().exchangeSecret(peering, token.establishmentSecret()))
                            .then(secret -> write(PeeringWrite.ESTABLISH, peering, secret, permissions))
                            .map(_ -> true);
                }));
        // The token is spent by the exchange, so the rest must happen even if the caller disconnects.
        PendingReply<Boolean> reply = new PendingReply<>();
        established.whenDone(reply::complete);
        return reply.map(Responses::unshared);
    }

    private static Peering dialing(PeeringRequest request, PeeringToken token) {
        return newPeering(request)
                .peerId(token.peerId())
                .peerCaPems(token.ca())
                .peerServerName(token.serverName())
                .peerServerAddresses(token.serverAddresses())
                .manualServerAddresses(token.manualServerAddresses())
                .remote(new RemoteInfo(
                        token.remote().partition(),
                        token.remote().datacenter(),
                        token.remote().locality()))
                .build();
    }

    Reply<RpcResponse<Boolean>> delete(PeeringRequest request, Permissions permissions) {
        Peering stored = PeeringTables.byName(context.proposals().state(), request.peerName());
        if (stored == null || stored.state().equals(Peering.DELETING)) {
            return Reply.of(Responses.unshared(true));
        }
        Peering deleted = new PeeringBuilder()
                .id(stored.id())
                .deletedAt(Instant.ofEpochMilli(context.clock().wallMillis()))
                .build();
        return write(PeeringWrite.MARK_DELETED, deleted, "", permissions).map(_ -> Responses.unshared(true));
    }

    /**
     * Exchanges an establishment secret for a stream secret. It is checked before anything is proposed, because the
     * caller has no ACL token and could otherwise fill the Raft log.
     */
    Reply<RpcResponse<String>> exchangeSecret(SecretExchange request) {
        PeeringSecrets secrets = PeeringTables.secrets(context.proposals().state(), request.peerId());
        if (!PeeringSecrets.matches(secrets.establishment(), request.establishmentSecret())) {
            throw new RpcException(ErrorCode.PEERING_SECRET_INVALID, PeeringErrors.BAD_ESTABLISHMENT_SECRET);
        }
        String issued = UUID.randomUUID().toString();
        return context.proposals()
                .propose(
                        PeeringStateModule.SECRETS,
                        new SecretsWrite(request.peerId(), request.establishmentSecret(), issued, RemoteInfoCodec.ZERO),
                        "")
                .map(_ -> Responses.unshared(issued));
    }

    private Reply<IndexedCARoots> roots() {
        if (!context.settings().connect().enabled()) {
            throw new RpcException(
                    "connect.enabled must be set to true in the server's configuration when generating peering tokens");
        }
        return Work.prefixed("failed to fetch roots: ", context.meshCa().roots());
    }

    private String serverName(IndexedCARoots roots) {
        return PeeringCertificate.serverName(context.datacenter(), roots.trustDomain());
    }

    /** Returns the peering's ID. */
    private Reply<String> write(String op, Peering peering, String secret, Permissions permissions) {
        return context.proposals()
                .by(permissions)
                .propose(PeeringStateModule.WRITE, new PeeringWrite(op, peering, secret), "")
                .map(applied -> String.valueOf(applied.result()));
    }

    private static PeeringBuilder newPeering(PeeringRequest request) {
        return new PeeringBuilder()
                .id(UUID.randomUUID().toString())
                .name(request.peerName())
                .meta(request.meta());
    }

    private static void validate(PeeringRequest request) {
        if (!NAME.matcher(request.peerName()).matches()) {
            throw new RpcException(PeeringErrors.invalidName(request.peerName()));
        }
        String problem = MetaLimits.problem(request.meta(), true);
        if (problem != null) {
            throw new RpcException("meta tags failed validation: " + problem);
        }
    }
}

package dev.praetor.server.endpoint.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.pki.PkiException;
import dev.praetor.base.pki.SigningRequest;
import dev.praetor.base.reply.Reply;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.EnrollmentCommand;
import dev.praetor.model.join.GossipAccess;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.JoinRequest;
import dev.praetor.model.join.JoinResponse;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.join.NodeProof;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.protocol.JoinMethods;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.auth.NodeTokens;
import dev.praetor.server.join.GossipView;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.join.QuorumGuard;
import dev.praetor.server.members.Advertisement;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import dev.praetor.state.table.Names;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enrolls nodes and renews their credentials. Cryptography runs on the bounded read executor. Thread-safe. */
record Enrollments(ServerContext context) {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final int MAX_PEM_LENGTH = 8 * 1024;
    private static final int MAX_PORT = 65_535;

    /** Checks the secret first, so that a caller without a token costs only a hash and a lookup. */
    Reply<JoinResponse> enroll(JoinRequest request) {
        StateSnapshot state = context.proposals().state();
        StoredJoinToken token = JoinTables.token(state, JoinToken.id(request.secret()));
        if (token == null
                || !MessageDigest.isEqual(
                        token.hash().getBytes(UTF_8),
                        JoinToken.hash(request.secret()).getBytes(UTF_8))
                || !token.isUsable(now())) {
            throw new RpcException(ErrorCode.PERMISSION_DENIED, JoinErrors.BAD_TOKEN);
        }
        validate(request, token.server());
        String id = request.noGossip()
                ? EnrolledNode.newIdWithoutGossip(request.node(), UUID.randomUUID())
                : EnrolledNode.newId(request.node(), UUID.randomUUID());
        EnrolledNode node = new EnrolledNode(request.node(), id, token.server(), request.httpsPort(), 0);
        // Check the request first, so that an invalid one does not use up the token.
        return offload(() -> parse(request.csr()))
                .then(csr -> propose(EnrollmentCommand.join(node, newToken(node), token.id()))
                        .then(agentToken -> offload(() -> enrolled(node, token, signFirst(node, csr), agentToken))));
    }

    /** The certificate contains an index at which the node is enrolled, which is known only after the commit. */
    private String signFirst(EnrolledNode node, SigningRequest csr) {
        StateSnapshot state = context.proposals().state();
        return sign(state, node.withModifyIndex(state.table(JoinTables.NODES).lastChange()), csr);
    }

    private void validate(JoinRequest request, boolean server) {
        String nameError = EnrolledNode.nameError(request.node());
        if (nameError != null) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, JoinErrors.INVALID + nameError);
        }
        if (Agentless.isNode(request.node()) && context.agentlessReserved().getAsBoolean()) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, JoinErrors.INVALID + Agentless.RESERVED_NAME);
        }
        if (server && request.noGossip()) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + "NoGossip needs a client agent's join token, because servers must gossip");
        }
        if (server && (request.httpsPort() < 1 || request.httpsPort() > MAX_PORT)) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + "HTTPSPort is " + request.httpsPort() + "; it must be 1 to " + MAX_PORT);
        }
        requireRevocable(request.node(), "choose another with -node");
    }

    /** Revokes a node, and returns whether it was enrolled. */
    Reply<Boolean> remove(String name) {
        EnrolledNode node = JoinTables.node(context.proposals().state(), name);
        if (node == null) {
            return Reply.of(false);
        }
        requireRevocable(name, "stop its agent, and try again once it is listed as failed or left");
        return propose(EnrollmentCommand.remove(node)).map(_ -> {
            LOG.atInfo().addKeyValue("node", node.name()).log("revoked node");
            return true;
        });
    }

    private void requireRevocable(String name, String adviceIfAlive) {
        for (Member member : context.members().membersNamed(name)) {
            if (member.status() == MemberStatus.ALIVE && Names.same(member.name(), name)) {
                throw new RpcException(
                        ErrorCode.CONFLICT,
                        JoinErrors.CONFLICT + "node name " + GoQuote.quote(name) + " belongs to a live member; "
                                + adviceIfAlive);
            }
        }
        String objection = new QuorumGuard(context).objection(name);
        if (objection != null) {
            throw new RpcException(ErrorCode.CONFLICT, JoinErrors.CONFLICT + objection);
        }
    }

    private JoinResponse enrolled(EnrolledNode node, StoredJoinToken token, String certificate, String agentToken) {
        LOG.atInfo()
                .addKeyValue("node", node.name())
                .addKeyValue("server", node.server())
                .addKeyValue("join_token_id", token.id())
                .log("enrolled node");
        List<String> servers = servers()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(member -> GoAddress.text(node.mayGossip() ? member.address() : rpcAddress(member)))
                .sorted()
                .toList();
        String gossipKey = node.mayGossip() ? context.pools().lan().primaryKey() : "";
        return new JoinResponse(node.server(), certificate, gossipKey, agentToken, servers);
    }

    private static InetSocketAddress rpcAddress(Member member) {
        ServerMember server = ServerMember.ofPeer(member);
        return server == null ? member.address() : server.address();
    }

    /** Uses only local state, so it works without a quorum. */
    Reply<String> renew(NodeProof proof) {
        StateSnapshot state = context.proposals().state();
        return offload(() -> sign(state, authenticate(state, JoinMethods.RENEW.name(), proof), parse(proof.csr())));
    }

    Reply<String> agentToken(NodeProof proof) {
        StateSnapshot state = context.proposals().state();
        return offload(() -> authenticate(state, JoinMethods.AGENT_TOKEN.name(), proof))
                .then(node -> {
                    ACLToken existing = JoinTables.aclToken(state, node);
                    return existing == null
                            ? propose(EnrollmentCommand.replaceToken(node, newToken(node)))
                            : Reply.of(existing.secretId());
                });
    }

    /** Uses only local state, because the quorum may depend on the caller. */
    Reply<GossipAccess> gossipAccess(NodeProof proof) {
        return offload(() -> {
            EnrolledNode node = authenticate(context.proposals().state(), RecoveryMethods.GOSSIP_ACCESS.name(), proof);
            if (!node.mayGossip()) {
                throw new RpcException(
                        ErrorCode.PERMISSION_DENIED,
                        "Permission denied: node " + GoQuote.quote(node.name()) + " joined without gossip;"
                                + " to get the gossip key, join it again with a new join token");
            }
            return GossipView.of(context.consensus(), context.pools().lan());
        });
    }

    <T> Reply<T> offload(Callable<T> task) {
        try {
            return Reply.by(context.tools().readExecutor(), task);
        } catch (RejectedExecutionException full) {
            throw new RpcException(ErrorCode.RATE_LIMITED, "Rate limit reached, try again later");
        }
    }

    EnrolledNode authenticate(StateSnapshot state, String method, NodeProof proof) {
        requireLength("Certificate", proof.certificate());
        requireLength("CSR", proof.csr());
        return NodeCertificates.authenticate(state, method, proof, now());
    }

    private static SigningRequest parse(String csr) {
        requireLength("CSR", csr);
        SigningRequest request;
        try {
            request = SigningRequest.parse(csr);
            request.verify();
        } catch (PkiException e) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, JoinErrors.INVALID + "CSR: " + e.getMessage());
        }
        List<InetAddress> addresses = request.names().addresses();
        if (addresses.size() > NodeCertificates.MAX_ADDRESSES) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + "the CSR has " + addresses.size() + " IP addresses; the limit is "
                            + NodeCertificates.MAX_ADDRESSES);
        }
        return request;
    }

    private String sign(StateSnapshot state, EnrolledNode node, SigningRequest request) {
        List<InetAddress> addresses = new ArrayList<>(request.names().addresses());
        if (!node.server()) {
            // HTTPS clients that connect by address could otherwise mistake this node for a server.
            servers().forEach(server -> addresses.removeIf(server.address().getAddress()::equals));
        }
        return NodeCertificates.issue(NodeCertificates.authority(state), node, request.key(), addresses, now());
    }

    private static void requireLength(String field, String pem) {
        if (pem.length() > MAX_PEM_LENGTH) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + field + " is longer than " + MAX_PEM_LENGTH + " characters");
        }
    }

    private Stream<Member> servers() {
        return context.pools().lan().members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT
                        && (member.tag("role").equals(Pools.SERVER_ROLE) || Advertisement.isReserved(member)));
    }

    private ACLToken newToken(EnrolledNode node) {
        return NodeTokens.create(node, context.datacenter(), now());
    }

    /** Returns the secret of the node's token. */
    private Reply<String> propose(EnrollmentCommand command) {
        return context.proposals()
                .propose(JoinStateModule.ENROLLMENT, command, "")
                .map(applied -> String.valueOf(applied.result()));
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.clock().wallMillis());
    }
}

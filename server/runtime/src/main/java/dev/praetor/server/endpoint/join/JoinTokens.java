package dev.praetor.server.endpoint.join;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.pki.Certificate;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.ExpiryClock;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.join.ClusterAuthority;
import dev.praetor.model.join.EnrolledNode;
import dev.praetor.model.join.JoinErrors;
import dev.praetor.model.join.JoinToken;
import dev.praetor.model.join.JoinTokenCommand;
import dev.praetor.model.join.JoinTokenInfo;
import dev.praetor.model.join.JoinTokenList;
import dev.praetor.model.join.JoinTokenRequest;
import dev.praetor.model.join.StoredJoinToken;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.server.join.NodeCertificates;
import dev.praetor.server.module.ServerContext;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.join.JoinStateModule;
import dev.praetor.state.join.JoinTables;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BinaryOperator;

/** Creates, lists and deletes join tokens on the leader. Thread-safe. */
record JoinTokens(ServerContext context) {

    private static final Duration MAX_TTL = Duration.ofDays(365);

    Reply<JoinTokenInfo> create(JoinTokenRequest request) {
        if (!request.ttl().isPositive() || request.ttl().compareTo(MAX_TTL) > 0) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + "TTL is " + GoDuration.format(request.ttl())
                            + "; it must be positive and at most " + GoDuration.format(MAX_TTL));
        }
        if (request.uses() < 1) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    JoinErrors.INVALID + "Uses is " + request.uses() + "; it must be at least 1");
        }
        StateSnapshot state = context.proposals().state();
        if (JoinTables.authority(state) == null && mayBeFirstStart()) {
            throw new TryAgainException(ErrorCode.CONFLICT, JoinErrors.NO_AUTHORITY);
        }
        ClusterAuthority authority = NodeCertificates.authority(state);
        List<String> addresses = httpsAddresses(state);
        if (addresses.isEmpty()) {
            throw new RpcException(
                    ErrorCode.CONFLICT, JoinErrors.CONFLICT + "no server that was set up with init or join is alive");
        }
        byte[] random = new byte[JoinToken.SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        JoinToken token = new JoinToken(
                request.server(),
                authority.datacenter(),
                authority.domain(),
                addresses,
                Certificate.parse(authority.certificate()).sha256(),
                secret);
        StoredJoinToken stored = new StoredJoinToken(
                JoinToken.id(secret),
                JoinToken.hash(secret),
                request.server(),
                request.uses(),
                now().plus(request.ttl()),
                0);
        return propose(JoinTokenCommand.CREATE, stored).map(_ -> describe(stored, token.encode()));
    }

    /** The first server stores the CA a moment after its election. */
    private boolean mayBeFirstStart() {
        return !context.settings().acl().seedToken().get().isEmpty();
    }

    private List<String> httpsAddresses(StateSnapshot state) {
        List<String> addresses = new ArrayList<>();
        for (Member member : context.pools().lan().members()) {
            EnrolledNode node = member.status() == MemberStatus.ALIVE ? JoinTables.node(state, member.name()) : null;
            if (node != null && node.server() && addresses.size() < JoinToken.MAX_ADDRESSES) {
                addresses.add(GoHostPort.join(GoAddress.text(member.address().getAddress()), node.httpsPort()));
            }
        }
        return addresses;
    }

    JoinTokenList list() {
        Instant now = now();
        return new JoinTokenList(JoinTables.tokens(context.proposals().state()).stream()
                .filter(token -> token.isUsable(now))
                .sorted(Comparator.comparing(StoredJoinToken::expirationTime))
                .map(token -> describe(token, ""))
                .toList());
    }

    Reply<Boolean> delete(String id) {
        StoredJoinToken token = JoinTables.token(context.proposals().state(), id);
        return token == null
                ? Reply.of(false)
                : propose(JoinTokenCommand.DELETE, token).map(_ -> true);
    }

    private Reply<?> propose(String operation, StoredJoinToken token) {
        return context.proposals()
                .propose(JoinStateModule.JOIN_TOKEN, new JoinTokenCommand(operation, token, sweepTime()), "");
    }

    /** Each command deletes the tokens that have expired by this time. */
    private Instant sweepTime() {
        ExpiryClock expiry = context.tools().expiry();
        return JoinTables.tokens(context.proposals().state()).stream()
                .map(StoredJoinToken::expirationTime)
                .filter(time -> !expiry.hasPassed(time))
                .map(time -> time.minusMillis(1))
                .reduce(expiry.now(), BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private static JoinTokenInfo describe(StoredJoinToken token, String encoded) {
        return new JoinTokenInfo(token.id(), encoded, token.server(), token.uses(), token.expirationTime());
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.clock().wallMillis());
    }
}

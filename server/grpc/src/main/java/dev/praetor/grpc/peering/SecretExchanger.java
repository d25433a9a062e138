package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.text.Excerpt;
import dev.praetor.base.time.Timers;
import dev.praetor.grpc.ResponseListener;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringErrors;
import dev.praetor.model.peering.SecretExchange;
import dev.praetor.protocol.RpcException;
import dev.praetor.server.peering.LeaderTerm;
import dev.praetor.server.peering.PeerAddresses;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Exchanges an establishment secret, trying the peer's addresses in turn. Runs on the leader's executor. */
final class SecretExchanger {

    private static final Duration RETRY_DELAY = Duration.ofMillis(150);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration MIN_DURATION = Duration.ofSeconds(3);

    /** A local gateway first has to learn its route from the pending peering. */
    private static final Duration MIN_DURATION_THROUGH_GATEWAYS = Duration.ofSeconds(7);

    private static final Duration MAX_DURATION = Duration.ofSeconds(25);

    private static final int MAX_ERROR_LENGTH = 512;

    private final LeaderTerm leader;
    private final PeerConnector connector;
    private final Peering peering;
    private final byte[] request;
    private final List<String> addresses;
    private final Instant started;
    private final Duration minDuration;
    private final List<String> errors = new ArrayList<>();
    private final PendingReply<String> reply = new PendingReply<>();
    private int attempts;

    SecretExchanger(LeaderTerm leader, PeerConnector connector, Peering peering, String secret) {
        this.leader = leader;
        this.connector = connector;
        this.peering = peering;
        this.request = StreamProto.EXCHANGE_REQUEST.frame(new SecretExchange(peering.peerId(), secret));
        this.addresses = PeerAddresses.toDial(leader.state(), peering);
        this.minDuration = addresses.equals(peering.dialAddresses()) ? MIN_DURATION : MIN_DURATION_THROUGH_GATEWAYS;
        this.started = leader.now();
    }

    Reply<String> run() {
        leader.executor().execute(this::attempt);
        return reply;
    }

    private void attempt() {
        String address = addresses.get(attempts % addresses.size());
        attempts++;
        Instant began = leader.now();
        connector.connect(peering, address).then(this::call).whenDone(outcome -> {
            switch (outcome) {
                case Outcome.Success<String>(String secret) -> reply.succeed(secret);
                case Outcome.Failure<String>(RpcException denied) -> reply.fail(denied);
                case Outcome.Failure<String>(Throwable cause) ->
                    leader.after(RETRY_DELAY, () -> retry(address, began, cause));
            }
        });
    }

    /** Fails with an {@link RpcException} if another attempt cannot help. */
    private Reply<String> call(PeerConnector.Connection connection) {
        PendingReply<String> result = new PendingReply<>();
        Timers.Timeout timeout = leader.after(CALL_TIMEOUT, connection::close);
        connection.calls().call(StreamProto.EXCHANGE_SECRET, request, new ResponseListener() {
            @Override
            public void message(byte[] message) {
                String secret = StreamProto.EXCHANGE_RESPONSE.decode(message).streamSecret();
                if (!secret.isEmpty() && secret.length() <= ImportRules.MAX_NAME_LENGTH) {
                    result.succeed(secret);
                }
            }

            @Override
            public void ended(Status status) {
                timeout.cancel();
                connection.close();
                result.fail(
                        status.code() == Code.PERMISSION_DENIED
                                ? new RpcException(
                                        ErrorCode.PEERING_TOKEN_REJECTED,
                                        PeeringErrors.NEW_TOKEN_NEEDED + status.message())
                                : new IOException(status.code() + ": " + status.message()));
            }
        });
        return result;
    }

    private void retry(String address, Instant began, Throwable cause) {
        errors.add(PeeringErrors.UNREACHABLE + GoQuote.quote(address) + ": rpc error: code = Unavailable desc = "
                + Excerpt.of(String.valueOf(cause.getMessage()), MAX_ERROR_LENGTH));
        Duration elapsed = Duration.between(started, leader.now());
        // A server that accepted the connection may only be busy, and its first handshake is by far the slowest.
        // Either side may have timed out, so the duration decides and not the error.
        boolean promising = attempts < addresses.size() || leader.now().isAfter(began.plus(MIN_DURATION));
        if (elapsed.compareTo(promising ? MAX_DURATION : minDuration) < 0) {
            attempt();
        } else {
            reply.fail(new RpcException(ErrorCode.PEER_UNREACHABLE, GoErrors.format(errors)));
        }
    }
}

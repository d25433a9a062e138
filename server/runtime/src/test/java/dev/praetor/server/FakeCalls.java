package dev.praetor.server;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.SupportedFeatures;
import dev.praetor.model.feature.SupportedFeaturesCodec;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.rpc.CallClient;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallHandler;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * RPCs between servers in one JVM. As on a network, bodies travel as bytes and errors as strings, and a stopped server
 * is unreachable.
 */
final class FakeCalls implements CallClient {

    /** The port of servers that a test only announces in gossip. They report their features, and refuse other calls. */
    static final int GOSSIP_ONLY = 1;

    private static final CallOrigin ORIGIN = new CallOrigin(new InetSocketAddress("127.0.0.1", 1), false);

    private final Timers timers;
    private final IntFunction<Optional<CallHandler>> servers;

    /** The ports of servers that accept calls but never respond. */
    final Set<Integer> frozen = new HashSet<>();

    FakeCalls(Timers timers, IntFunction<Optional<CallHandler>> servers) {
        this.timers = timers;
        this.servers = servers;
    }

    @Override
    public Reply<byte[]> call(ServerAddress server, String method, byte[] body, Duration timeout) {
        if (frozen.contains(server.address().getPort())) {
            PendingReply<byte[]> silence = new PendingReply<>();
            timers.schedule(timeout, () -> silence.fail(new CallFailedException("i/o deadline reached", true, null)));
            return silence;
        }
        if (server.address().getPort() == GOSSIP_ONLY && method.equals(FeatureMethods.SUPPORTED.name())) {
            SupportedFeatures features =
                    new SupportedFeatures(server.nodeName().replaceFirst("server-", ""), ClusterVersion.NEWEST.names());
            return Reply.of(MsgpackWriter.encode(features, SupportedFeaturesCodec.INSTANCE));
        }
        Optional<CallHandler> handler = servers.apply(server.address().getPort());
        if (handler.isEmpty()) {
            return Reply.failed(new CallFailedException("dial tcp: connection refused", false, null));
        }
        Reply<byte[]> response = handler.get().call(method, body, ORIGIN);
        PendingReply<byte[]> result = new PendingReply<>(response::cancel);
        response.whenDone(outcome -> result.complete(overTheWire(outcome)));
        return result;
    }

    private static Outcome<byte[]> overTheWire(Outcome<byte[]> outcome) {
        return switch (outcome) {
            case Outcome.Success<byte[]> success -> success;
            case Outcome.Failure<byte[]>(Throwable cause) ->
                new Outcome.Failure<>(new RemoteException(String.valueOf(cause.getMessage())));
        };
    }

    @Override
    public void close() {}
}

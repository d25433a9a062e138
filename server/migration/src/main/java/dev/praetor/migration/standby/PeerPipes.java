package dev.praetor.migration.standby;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.TryAgainException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.LeaderHold;
import dev.praetor.server.members.LanServers;
import dev.praetor.server.members.ServerMember;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Leads a dialing peer from this server's gRPC TLS port to the leader of the cluster that is in charge.
 *
 * <p>After a switch in either direction, a peer may know only this server's address (see {@link PeerRedirect}).
 * Rejecting it would also be slow: Consul doubles its delay after each failed attempt, up to a minute, and a successful
 * attempt does not reset it. So a connection waits during a hold, and is then piped to the leader. TLS is not
 * terminated here, so the leader authenticates the peer. It also ends the stream when it stops leading.
 *
 * <p>Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
public final class PeerPipes {
    /** Limits the connections that wait or are piped. A peer has only one. */
    private static final int MAX_CONNECTIONS = 256;

    private static final int CONNECT_MILLIS = 5_000;
    private static final int MAX_PORT = 65_535;

    private final RequestSwitch requests;
    private final Supplier<ServerAddress> consulLeader;
    private final LanServers servers;
    private final Supplier<Leadership> leadership;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    PeerPipes(
            RequestSwitch requests,
            Supplier<ServerAddress> consulLeader,
            LanServers servers,
            Supplier<Leadership> leadership) {
        this.requests = requests;
        this.consulLeader = consulLeader;
        this.servers = servers;
        this.leadership = leadership;
    }

    /**
     * Routes a connection whose TLS handshake has not been answered yet. Call it on the connection's event loop.
     *
     * @param ready whether this server, if it leads, can accept peers yet
     * @param local serves the connection here; also used if no leader can be reached
     */
    public void accept(Channel channel, BooleanSupplier ready, Runnable local) {
        if (!connections.tryAcquire()) {
            local.run();
            return;
        }
        channel.pipeline().addLast(new PipeEnd.Waiting());
        Reply<Optional<InetSocketAddress>> routed = leader(ready);
        channel.closeFuture().addListener(_ -> {
            routed.cancel();
            connections.release();
        });
        routed.whenDone(outcome -> channel.eventLoop().execute(() -> {
            if (outcome instanceof Outcome.Success<Optional<InetSocketAddress>>(Optional<InetSocketAddress> leader)
                    && leader.isPresent()) {
                pipe(channel, leader.get(), local);
            } else {
                serve(channel, local);
            }
        }));
    }

    /** Returns the leader's gRPC TLS address, or nothing if this server leads or the leader has none. */
    private Reply<Optional<InetSocketAddress>> leader(BooleanSupplier ready) {
        return requests.call(CallKind.READ, 0, (relayed, _) -> {
            if (relayed) {
                ServerAddress leader = consulLeader.get();
                return Reply.of(addressOf(server -> server.rpcAddress().equals(leader)));
            }
            Leadership now = leadership.get();
            if (now.leading() ? !ready.getAsBoolean() : now.leaderId().isEmpty()) {
                throw new TryAgainException(ErrorCode.NO_LEADER, LeaderHold.NO_LEADER);
            }
            return Reply.of(
                    now.leading()
                            ? Optional.empty()
                            : addressOf(server -> server.id().equals(now.leaderId())));
        });
    }

    private Optional<InetSocketAddress> addressOf(Predicate<ServerMember> isLeader) {
        return servers.alive().stream().filter(isLeader).findFirst().flatMap(server -> {
            String tag = server.member().tag("grpc_tls_port");
            int port = tag.matches("[0-9]{1,5}") ? Integer.parseInt(tag) : 0;
            return port == 0 || port > MAX_PORT
                    ? Optional.empty()
                    : Optional.of(new InetSocketAddress(server.address().getAddress(), port));
        });
    }

    private static void pipe(Channel channel, InetSocketAddress leader, Runnable local) {
        ChannelFuture connecting = new Bootstrap()
                .group(channel.eventLoop())
                .channel(channel.getClass())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(leader);
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                // Without a free file descriptor, this listener runs on another thread.
                channel.eventLoop().execute(() -> serve(channel, local));
            } else if (channel.isActive()) {
                PipeEnd.connect(channel, connecting.channel());
                channel.pipeline().remove(PipeEnd.Waiting.class);
            } else {
                connecting.channel().close();
            }
        });
    }

    private static void serve(Channel channel, Runnable local) {
        if (channel.isActive()) {
            local.run();
            channel.pipeline().remove(PipeEnd.Waiting.class);
        }
    }
}

package dev.praetor.migration.standby;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.rpc.CallFailedException;
import dev.praetor.rpc.CallOrigin;
import dev.praetor.rpc.ChannelTakeover;
import dev.praetor.rpc.PortProtocol;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.client.DialListener;
import dev.praetor.rpc.client.Dialer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Assigns gRPC connections to the cluster that has the current state, and closes them when that changes, so that their
 * clients subscribe again. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // There is no need to wait for a close.
public final class SwitchedConnections {
    /**
     * By default Consul accepts 100 connections from one address, and the takeover needs some of them. An agent whose
     * connection is closed tries another server.
     */
    static final int MAX_PIPES = 64;

    private final RequestSwitch requests;
    private final ConsulLeader leader;
    private final Semaphore pipes = new Semaphore(MAX_PIPES);

    /** Whether each connection was assigned while requests were relayed. */
    private final Map<Channel, Boolean> assigned = new ConcurrentHashMap<>();

    SwitchedConnections(RequestSwitch requests, ConsulLeader leader) {
        this.requests = requests;
        this.leader = leader;
    }

    /** Returns the handler for an external port, which uses {@code standby} while requests are relayed. */
    public ChannelTakeover externalPort(ChannelTakeover local, ChannelTakeover standby) {
        return (channel, origin) -> {
            boolean relayed = requests.route().relayed();
            (relayed ? standby : local).takeOver(channel, origin);
            assign(channel, relayed);
        };
    }

    /**
     * Returns the handler for the server port, which pipes connections to Consul's leader. New connections wait during
     * a hold, because fenced servers would forward their calls back here.
     */
    public ChannelTakeover serverPort(ChannelTakeover local, Dialer dialer) {
        return (channel, origin) -> {
            channel.pipeline().addLast(new EarlyInput());
            Reply<Runnable> routed = requests.call(CallKind.READ, 0, (relayed, _) -> {
                if (!relayed) {
                    return Reply.of(() -> serve(channel, origin, local));
                }
                ServerAddress server = leader.serverFor(CallKind.READ);
                return Reply.of(() -> pipe(channel, server, dialer));
            });
            channel.closeFuture().addListener(_ -> routed.cancel());
            routed.whenDone(outcome -> channel.eventLoop().execute(() -> {
                if (channel.isActive() && outcome instanceof Outcome.Success<Runnable>(Runnable connect)) {
                    connect.run();
                } else {
                    channel.close();
                }
            }));
        };
    }

    private void serve(Channel channel, CallOrigin origin, ChannelTakeover local) {
        local.takeOver(channel, origin);
        channel.pipeline().remove(EarlyInput.class);
        assign(channel, false);
    }

    private void pipe(Channel channel, ServerAddress server, Dialer dialer) {
        if (!pipes.tryAcquire()) {
            channel.close();
            return;
        }
        channel.closeFuture().addListener(_ -> pipes.release());
        assign(channel, true);
        dialer.dial(server, PortProtocol.GRPC, channel.eventLoop(), new DialListener() {
            @Override
            public void connected(Channel upstream) {
                if (!channel.isActive()) {
                    upstream.close();
                    return;
                }
                ChannelPipe.connect(channel, upstream);
                channel.pipeline().remove(EarlyInput.class);
            }

            @Override
            public void failed(CallFailedException cause) {
                leader.failed(server);
                channel.close();
            }
        });
    }

    private void assign(Channel channel, boolean relayed) {
        assigned.put(channel, relayed);
        channel.closeFuture().addListener(_ -> assigned.remove(channel));
        closeIfOutdated(channel, relayed);
    }

    void routeChanged() {
        assigned.forEach(this::closeIfOutdated);
    }

    private void closeIfOutdated(Channel channel, boolean relayed) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (relayed != requests.route().relayed() && first != null) {
            // Bypass the HTTP/2 handler, which would wait for the streams to end.
            first.close();
        }
    }
}

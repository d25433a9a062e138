package dev.praetor.base.socket;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;

/**
 * The options of the TCP connections on an agent's event loops. Like Go, they disable Nagle's algorithm and probe idle
 * connections. With the kernel's defaults, a peer that vanished would count against connection limits for two hours.
 *
 * <p>The keepalive times need epoll. Without it, the system's defaults apply.
 */
public final class TcpOptions {

    private static final int IDLE_SECONDS = 30;
    private static final int INTERVAL_SECONDS = 15;
    private static final int PROBES = 9;

    private interface Setter {
        <T> void set(ChannelOption<T> option, T value);
    }

    private TcpOptions() {}

    /** Returns a bootstrap for outgoing connections. */
    public static Bootstrap client(EventLoopGroup group) {
        Bootstrap bootstrap = new Bootstrap().group(group);
        apply(group, bootstrap::option);
        return bootstrap;
    }

    /** Returns a bootstrap for a listener that accepts connections {@linkplain AcceptBatch in batches}. */
    public static ServerBootstrap server(EventLoopGroup group) {
        return server(group, AcceptBatch.enable(new ServerBootstrap()));
    }

    /** Sets the event loops and options of a listener's bootstrap, and returns it. */
    public static ServerBootstrap server(EventLoopGroup group, ServerBootstrap bootstrap) {
        apply(group, bootstrap::childOption);
        return bootstrap.group(group).option(ChannelOption.SO_REUSEADDR, true);
    }

    private static void apply(EventLoopGroup group, Setter options) {
        options.set(ChannelOption.TCP_NODELAY, true);
        options.set(ChannelOption.SO_KEEPALIVE, true);
        // Asking the group itself would advance its round robin, and leave every other loop without connections.
        if (Epoll.isAvailable()
                && group.iterator().next() instanceof IoEventLoopGroup loop
                && loop.isIoType(EpollIoHandler.class)) {
            options.set(EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS);
            options.set(EpollChannelOption.TCP_KEEPINTVL, INTERVAL_SECONDS);
            options.set(EpollChannelOption.TCP_KEEPCNT, PROBES);
        }
    }
}

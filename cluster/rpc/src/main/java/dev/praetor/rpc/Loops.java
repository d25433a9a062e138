package dev.praetor.rpc;

import dev.praetor.base.socket.SleepingEventLoopGroup;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The event loops and matching channel types for the server port and for outbound server connections. Thread-safe. */
public final class Loops implements AutoCloseable {

    private final EventLoopGroup group;
    private final EventLoop[] all;
    private final boolean epoll;
    private final boolean owned;

    private Loops(EventLoopGroup group, boolean epoll, boolean owned) {
        this.group = group;
        List<EventLoop> loops = new ArrayList<>();
        for (EventExecutor each : group) {
            loops.add((EventLoop) each);
        }
        this.all = loops.toArray(EventLoop[]::new);
        this.epoll = epoll;
        this.owned = owned;
    }

    /** Creates dedicated loops, using epoll if available. They are shut down by {@link #close}. */
    public static Loops create(int threads) {
        boolean epoll = Epoll.isAvailable();
        IoHandlerFactory handlers = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        return new Loops(new SleepingEventLoopGroup(threads, "rpc", handlers), epoll, true);
    }

    /** Returns the same loops for another user, whose {@link #close} does not shut them down. */
    public Loops borrow() {
        return new Loops(group, epoll, false);
    }

    public EventLoopGroup group() {
        return group;
    }

    public Class<? extends ServerChannel> serverChannel() {
        return epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    public Class<? extends SocketChannel> channel() {
        return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Returns the loop of the current thread, or null on any other thread. */
    public @Nullable EventLoop current() {
        int number = currentNumber();
        return number < 0 ? null : all[number];
    }

    /** Returns the number for which {@link #of} returns the current thread's loop, or -1 on any other thread. */
    public int currentNumber() {
        Thread thread = Thread.currentThread();
        for (int number = 0; number < all.length; number++) {
            if (all[number].inEventLoop(thread)) {
                return number;
            }
        }
        return -1;
    }

    /** Returns a loop, always the same one for the same number. */
    public EventLoop of(int number) {
        return all[Math.floorMod(number, all.length)];
    }

    /** Shuts down dedicated loops and their connections. Idempotent. */
    @Override
    public void close() {
        if (owned) {
            // Without a quiet period, a loop that has just run tasks exits before closing its connections. A loop
            // sleeps for 100 ms during a quiet period, but a period of one nanosecond ends before that.
            group.shutdownGracefully(1, 2_000_000_000, TimeUnit.NANOSECONDS).awaitUninterruptibly();
        }
    }
}

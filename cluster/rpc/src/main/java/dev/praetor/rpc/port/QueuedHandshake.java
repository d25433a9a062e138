package dev.praetor.rpc.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes the tasks of one connection's TLS engine to the {@link HandshakeScheduler}. It sits below TLS and stops reading
 * while a task waits, because the TLS handler would keep reading and buffer whatever the client sends. Confined to the
 * connection's event loop, except for its steps.
 */
final class QueuedHandshake extends ChannelOutboundHandlerAdapter implements Executor {

    static final String BACKLOG_FULL =
            "rejecting RPC connections, because too many TLS handshakes are waiting; the clients will retry";

    private final HandshakeScheduler queue;
    private final Rejections rejections;
    private final Channel channel;
    private boolean urgent;
    private boolean paused;
    private boolean removed;

    /**
     * @param urgent whether even the first step skips the waiting handshakes
     */
    QueuedHandshake(HandshakeScheduler queue, Rejections rejections, Channel channel, boolean urgent) {
        this.queue = queue;
        this.rejections = rejections;
        this.channel = channel;
        this.urgent = urgent;
    }

    @Override
    public void execute(Runnable task) {
        if (removed) {
            // A renegotiation. The protocol's handlers control reading now.
            channel.eventLoop().execute(task);
            return;
        }
        setPaused(true);
        queue.submit(new Step(task), urgent);
        urgent = true;
    }

    /** Returns whether the handshake waits for the scheduler, and not for the client. */
    boolean isWaiting() {
        return paused;
    }

    private void setPaused(boolean pause) {
        paused = pause;
        channel.config().setAutoRead(!pause);
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        removed = true;
    }

    private final class Step implements HandshakeScheduler.Step {

        private final Runnable task;

        Step(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (!channel.isOpen()) {
                return;
            }
            try {
                // Resume first: the task continues on the event loop, where the next step or a protocol may pause
                // again.
                channel.eventLoop().execute(() -> setPaused(false));
                task.run();
            } catch (RejectedExecutionException shutDown) {
                // The event loop has shut down, so the connection is closed.
            }
        }

        @Override
        public void drop() {
            if (channel.isOpen()) {
                rejections.log(channel, BACKLOG_FULL);
                // Unlike a plain close, this is not logged again as a failed handshake.
                channel.pipeline().fireExceptionCaught(new RejectedExecutionException(BACKLOG_FULL));
            }
        }
    }
}

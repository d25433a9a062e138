package dev.praetor.base.socket;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Event loops on daemon threads that sleep while they are idle. A Netty 4.2 loop without a scheduled task wakes up every
 * second, so each of these loops keeps a distant one.
 */
public final class SleepingEventLoopGroup extends MultiThreadIoEventLoopGroup {

    /**
     * @param name the prefix of the thread names
     */
    public SleepingEventLoopGroup(int threads, String name, IoHandlerFactory handlers) {
        super(threads, new DefaultThreadFactory(name, true), handlers);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... arguments) {
        return new SingleThreadIoEventLoop(this, executor, handlers) {
            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // Shutting down cancels the task.
            protected void run() {
                scheduleWithFixedDelay(() -> {}, 1, 1, TimeUnit.MINUTES);
                super.run();
            }
        };
    }
}

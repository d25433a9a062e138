package dev.praetor.agent.http;

import io.netty.channel.EventLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The state shared by the connections of one event loop. Other threads post completed responses here, and a single task
 * on the loop writes them in a batch. Confined to the loop, except that {@link #post} is thread-safe.
 */
final class LoopContext {
    /** The maximum number of responses to write before the loop polls its sockets again. */
    private static final int BATCH = 512;

    private final EventLoop loop;
    private final ResponseWriter writer;
    private final HandshakeQueue handshakes;
    private final SharedBody sharedBody = new SharedBody();
    private final Queue<Exchange> completed = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    LoopContext(EventLoop loop, ResponseWriter writer) {
        this.loop = loop;
        this.writer = writer;
        this.handshakes = new HandshakeQueue(loop);
    }

    ResponseWriter writer() {
        return writer;
    }

    HandshakeQueue handshakes() {
        return handshakes;
    }

    SharedBody sharedBody() {
        return sharedBody;
    }

    /** Frees the shared body. Thread-safe. */
    void release() {
        try {
            loop.execute(sharedBody::release);
        } catch (RejectedExecutionException shutDown) {
            sharedBody.release();
        }
    }

    boolean isCurrent() {
        return loop.inEventLoop();
    }

    /** Queues an exchange whose response is ready. */
    void post(Exchange exchange) {
        completed.add(exchange);
        schedule();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            loop.execute(this::drain);
        }
    }

    private void drain() {
        scheduled.set(false);
        for (int i = 0; i < BATCH; i++) {
            Exchange exchange = completed.poll();
            if (exchange == null) {
                return;
            }
            exchange.deliver();
        }
        schedule();
    }
}

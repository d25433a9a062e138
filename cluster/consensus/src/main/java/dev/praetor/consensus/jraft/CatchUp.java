package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.Task;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.consensus.CommandCodec;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * Makes sure that JRaft notices when a new voter has caught up. JRaft checks only when the voter acknowledges entries,
 * and starts checking shortly after replication begins. A voter that is already up to date may acknowledge before then,
 * and would not be promoted until the next write. This class therefore appends no-op entries periodically until the
 * promotion completes. Thread-safe.
 */
final class CatchUp {

    private final NodeImpl node;
    private final Timers timers;
    private final Duration interval;

    CatchUp(NodeImpl node, Timers timers, Duration interval) {
        this.node = node;
        this.timers = timers;
        this.interval = interval;
    }

    /** Appends no-op entries until {@code addition} completes, and returns its result. */
    Reply<Void> runUntil(Reply<Void> addition) {
        NoOpWriter writer = new NoOpWriter();
        PendingReply<Void> reply = new PendingReply<>();
        writer.scheduleNext();
        addition.whenDone(outcome -> {
            writer.done = true;
            reply.complete(outcome);
        });
        return reply;
    }

    private final class NoOpWriter {

        private volatile boolean done;

        void scheduleNext() {
            timers.schedule(interval, this::write);
        }

        private void write() {
            if (done) {
                return;
            }
            Task task = new Task();
            task.setData(ByteBuffer.wrap(CommandCodec.noOp()));
            try {
                node.apply(task);
            } catch (IllegalStateException shuttingDown) {
                return;
            }
            scheduleNext();
        }
    }
}

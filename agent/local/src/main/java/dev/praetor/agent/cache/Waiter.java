package dev.praetor.agent.cache;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.request.QueryOptions;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A reader blocked on an entry. Its fields are guarded by the entry's lock. */
final class Waiter<R> {

    final PendingReply<Cached<R>> reply;
    /** The response index must exceed this value; 0 accepts any response. */
    long minIndex;

    Timers.@Nullable Timeout deadline;

    final QueryOptions options;

    /** The uncached read that took over after the entry was evicted. */
    @Nullable
    Reply<Cached<R>> successor;

    boolean cancelled;

    Waiter(QueryOptions options, Consumer<Waiter<R>> onCancel) {
        this.options = options;
        this.minIndex = options.minQueryIndex();
        this.reply = new PendingReply<>(() -> onCancel.accept(this));
    }

    void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
    }
}

package dev.praetor.server.journal;

import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.Tasks;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** The listeners that wait for a {@link Journal} to change. Thread-safe. */
final class Followers {

    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

    /** Completes once the condition holds, now or at a notification. Cancelable. */
    Reply<Boolean> when(BooleanSupplier condition) {
        return condition.getAsBoolean() ? Reply.of(true) : new Waiter(condition).start();
    }

    void notifyEach() {
        if (!listeners.isEmpty()) {
            listeners.forEach(listener -> Tasks.run("history_follower", listener));
        }
    }

    private final class Waiter implements Runnable {
        private final BooleanSupplier condition;
        private final PendingReply<Boolean> reply = new PendingReply<>(() -> listeners.remove(this));

        Waiter(BooleanSupplier condition) {
            this.condition = condition;
        }

        Reply<Boolean> start() {
            listeners.add(this);
            run();
            return reply;
        }

        @Override
        public void run() {
            if (condition.getAsBoolean()) {
                listeners.remove(this);
                reply.succeed(true);
            }
        }
    }
}

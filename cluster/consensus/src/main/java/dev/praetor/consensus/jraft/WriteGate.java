package dev.praetor.consensus.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds a member's writes while it checks for a recovery, and rejects them if there was one. Thread-safe. */
final class WriteGate {
    private volatile boolean open = true;

    @GuardedBy("this")
    private @Nullable String rejection;

    @GuardedBy("this")
    private List<PendingReply<Boolean>> held = new ArrayList<>();

    boolean isOpen() {
        return open;
    }

    /** Rejects a write, or submits it again when the gate's state changes. */
    Reply<Submission> defer(Supplier<Reply<Submission>> write) {
        PendingReply<Boolean> released = new PendingReply<>();
        synchronized (this) {
            if (rejection != null) {
                return Reply.of(new Submission.NotAccepted(rejection));
            }
            if (open) {
                released.succeed(true);
            } else {
                held.add(released);
            }
        }
        return released.then(_ -> write.get());
    }

    /** Holds writes from now on, unless they are already rejected. */
    synchronized void hold() {
        open = false;
    }

    void open() {
        release(null);
    }

    void reject(String reason) {
        release(reason);
    }

    private void release(@Nullable String reason) {
        List<PendingReply<Boolean>> released;
        synchronized (this) {
            rejection = reason;
            open = reason == null;
            released = held;
            held = new ArrayList<>();
        }
        released.forEach(write -> write.succeed(true));
    }
}

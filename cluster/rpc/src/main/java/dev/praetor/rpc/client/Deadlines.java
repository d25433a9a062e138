package dev.praetor.rpc.client;

import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Enforces call deadlines with a single timer, set to the earliest deadline. Nearly every call completes long before
 * its deadline, so scanning all calls when the timer fires is cheaper than one timer per call. Confined to an event
 * loop.
 */
final class Deadlines {

    private final EventLoop loop;
    private final Consumer<PendingCall> expired;
    private final List<PendingCall> calls = new ArrayList<>();
    private @Nullable Future<?> timer;
    private long timerAt;

    Deadlines(EventLoop loop, Consumer<PendingCall> expired) {
        this.loop = loop;
        this.expired = expired;
    }

    void add(PendingCall call) {
        call.deadlineIndex = calls.size();
        calls.add(call);
        Future<?> waiting = timer;
        if (waiting == null) {
            schedule(call.deadline);
        } else if (call.deadline - timerAt < 0) {
            waiting.cancel(false);
            schedule(call.deadline);
        }
    }

    /** Does nothing if the call is not tracked. */
    void remove(PendingCall call) {
        int index = call.deadlineIndex;
        if (index < 0) {
            return;
        }
        call.deadlineIndex = -1;
        PendingCall last = calls.removeLast();
        if (last != call) {
            calls.set(index, last);
            last.deadlineIndex = index;
        }
    }

    int size() {
        return calls.size();
    }

    private void schedule(long deadline) {
        timerAt = deadline;
        timer = loop.schedule(this::sweep, Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private void sweep() {
        timer = null;
        long now = System.nanoTime();
        List<PendingCall> overdue = new ArrayList<>();
        for (PendingCall each : calls) {
            if (each.deadline - now <= 0) {
                overdue.add(each);
            }
        }
        for (PendingCall each : overdue) {
            remove(each);
            expired.accept(each);
        }
        if (timer == null && !calls.isEmpty()) {
            long earliest = calls.getFirst().deadline;
            for (PendingCall each : calls) {
                if (each.deadline - earliest < 0) {
                    earliest = each.deadline;
                }
            }
            schedule(earliest);
        }
    }

    void close() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}

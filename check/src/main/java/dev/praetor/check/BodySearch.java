package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.task.DeepStack;
import dev.praetor.model.filter.GoRegexp;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/**
 * Searches a response body for an expression. That can take seconds, and virtual threads are not preempted, so long
 * searches run on platform threads and take turns on one core. The matcher has no hook but its input, which is why this
 * is a {@link CharSequence}. Owned by one probe.
 */
final class BodySearch implements CharSequence {

    /** States times characters; at most about 15 ms. */
    private static final int STEPS_PER_TURN = 1 << 20;

    /** Static, because the whole process shares the CPU. */
    private static final Semaphore TURN = new Semaphore(1, true);

    private final GoRegexp expression;
    private final String body;
    private final Deadline deadline;
    private final Thread probe = Thread.currentThread();
    private int steps;

    /** Compiles the expression each time, because its program can be far larger than the rest of an idle check. */
    BodySearch(String expression, String body, Deadline deadline) {
        this.expression = GoRegexp.compile(expression);
        this.body = body;
        this.deadline = deadline;
    }

    /** @throws CancellationException if the deadline expires or the probe is interrupted */
    boolean find() {
        if ((long) expression.size() * body.length() <= STEPS_PER_TURN) {
            return expression.isFoundIn(body);
        }
        TURN.acquireUninterruptibly();
        try {
            return DeepStack.call(() -> expression.isFoundIn(this));
        } finally {
            TURN.release();
        }
    }

    @Override
    public char charAt(int index) {
        steps += expression.size();
        if (steps > STEPS_PER_TURN) {
            if (deadline.isExpired() || probe.isInterrupted()) {
                throw new CancellationException();
            }
            steps = 0;
            TURN.release();
            TURN.acquireUninterruptibly();
        }
        return body.charAt(index);
    }

    @Override
    public int length() {
        return body.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return body.subSequence(start, end);
    }

    @Override
    public String toString() {
        return body;
    }
}

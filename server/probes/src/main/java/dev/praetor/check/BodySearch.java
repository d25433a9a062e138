package dev.praetor.check;

import dev.praetor.base.socket.Deadline;
import dev.praetor.base.task.DeepStack;
import dev.praetor.model.filter.GoRegexp;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/**
 * Searches a response body for an expression. Owned by one probe.
 *
 * <p>A search can take seconds, and virtual threads are not preempted, so a few searches could stall all other probes.
 * Long searches therefore run on platform threads, and take turns so that together they use one core. The matcher has no
 * callback in which a search could yield or notice its deadline. This class wraps the body as a {@link CharSequence} and
 * does both in {@link #charAt}.
 */
final class BodySearch implements CharSequence {

    /** A step is one instruction of the expression applied to one character. A turn takes at most about 15 ms. */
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

package dev.praetor.migration.plan;

import java.math.BigInteger;

/** Checks every acknowledgment of either cluster. A state is a bit set of the writes that it contains. */
final class Writes {

    /** A write, with everything that was acknowledged before it was sent. */
    record Write(int id, BigInteger earlier, long earlierIndex) {}

    private BigInteger acknowledged = BigInteger.ZERO;
    private long index;
    private int next;
    private int firstWhileActive = Integer.MAX_VALUE;

    Write begin() {
        return new Write(next++, acknowledged, index);
    }

    BigInteger acknowledged() {
        return acknowledged;
    }

    void praetorActive(boolean active) {
        firstWhileActive = active ? Math.min(firstWhileActive, next) : Integer.MAX_VALUE;
    }

    void acknowledgeByConsul(Write write, BigInteger state, long writeIndex) {
        check(write.id() < firstWhileActive, "two clusters accept writes");
        acknowledge(write, state, writeIndex);
    }

    void acknowledge(Write write, BigInteger state, long writeIndex) {
        check(contains(state, write.earlier()), "an acknowledged write was lost");
        check(writeIndex > write.earlierIndex(), "the index went backward");
        acknowledged = acknowledged.setBit(write.id());
        index = Math.max(index, writeIndex);
    }

    static boolean contains(BigInteger state, BigInteger writes) {
        return writes.andNot(state).signum() == 0;
    }

    static void check(boolean condition, String violation) {
        if (!condition) {
            throw new AssertionError(violation);
        }
    }
}

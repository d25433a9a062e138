package dev.praetor.migration.plan;

import java.math.BigInteger;

/** Checks every acknowledgment of either cluster. A state is a bit set of the writes that it contains. */
final class Writes {

    /** A write, with everything that was acknowledged before it was sent. */
    record Write(int id, BigInteger earlier, long earlierIndex) {}

    private BigInteger acknowledged = BigInteger.ZERO;
    private long index;
    private int next;
    private boolean split;
    private BigInteger consulsOwn = BigInteger.ZERO;
    private int firstChecked;
    private int firstWhileActive = Integer.MAX_VALUE;

    /** Accepts that an operator has given Consul a history of its own, until {@link #rejoin}. */
    void split() {
        split = true;
    }

    /** Returns the writes that Consul has acknowledged since the split. */
    BigInteger consulsOwn() {
        return consulsOwn;
    }

    /** Continues with the state that the operator has chosen, and forgives the loss of all other writes. */
    void rejoin(BigInteger kept) {
        split = false;
        acknowledged = acknowledged.or(consulsOwn).and(kept);
        consulsOwn = BigInteger.ZERO;
        index = 0;
        firstChecked = next;
    }

    Write begin() {
        return new Write(next++, acknowledged, index);
    }

    boolean isSplit() {
        return split;
    }

    BigInteger acknowledged() {
        return acknowledged;
    }

    void praetorActive(boolean active) {
        firstWhileActive = active ? Math.min(firstWhileActive, next) : Integer.MAX_VALUE;
    }

    void acknowledgeByConsul(Write write, BigInteger state, long writeIndex) {
        if (split) {
            consulsOwn = consulsOwn.setBit(write.id());
            return;
        }
        if (write.id() < firstChecked) {
            return;
        }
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

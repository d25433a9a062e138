package dev.praetor.state.system;

import dev.praetor.model.wire.Unsigned;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Transaction;

/** Reads and raises counters. */
public final class Counters {

    private static final byte[] KEYS_FLOOR = SystemTables.counterKey(Counter.KEYS_FLOOR);
    private static final byte[] MARKS_FLOOR = SystemTables.counterKey(Counter.MARKS_FLOOR);

    private Counters() {}

    /** Returns the minimum index of a result about keys that may have been deleted. */
    public static @Unsigned long keysFloor(StateReader state) {
        return value(state, KEYS_FLOOR);
    }

    /** Returns the minimum index of a result about a subject without a mark. */
    public static @Unsigned long marksFloor(StateReader state) {
        return value(state, MARKS_FLOOR);
    }

    /** Returns a counter's value, or 0 if it was never raised. */
    public static @Unsigned long get(StateReader state, String name) {
        return value(state, SystemTables.counterKey(name));
    }

    /** Raises a counter, unless it is already higher. */
    public static void raise(Transaction transaction, String name, @Unsigned long value) {
        if (Long.compareUnsigned(get(transaction, name), value) < 0) {
            transaction.put(SystemTables.COUNTERS, new Counter(name, value));
        }
    }

    private static @Unsigned long value(StateReader state, byte[] key) {
        Counter counter = state.table(SystemTables.COUNTERS).rows().get(key);
        return counter == null ? 0 : counter.value();
    }
}

package dev.praetor.interop.fault.check;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A KV request. Keys are grouped by prefix, and transactions and listings cover one group. Each value is written at
 * most once per run, so a value identifies its write.
 */
public sealed interface KvCall {

    String group();

    /** Reads one key. */
    record Get(String group, String key) implements KvCall {

        @Override
        public String toString() {
            return "get " + key;
        }
    }

    /** Reads all keys of the group atomically. */
    record ListGroup(String group) implements KvCall {

        @Override
        public String toString() {
            return "list " + group;
        }
    }

    /** Sets a key. */
    record Put(String group, String key, String value) implements KvCall {

        @Override
        public String toString() {
            return "put " + key + " = " + value;
        }
    }

    /** Sets a key if it is unchanged since the client read it. {@code expected} is null if the key was absent. */
    record Swap(String group, String key, @Nullable KvEntry expected, String value) implements KvCall {

        @Override
        public String toString() {
            return "cas " + key + " from " + expected + " to " + value;
        }
    }

    /** Removes a key. */
    record Delete(String group, String key) implements KvCall {

        @Override
        public String toString() {
            return "delete " + key;
        }
    }

    /** Removes a key if it is unchanged since the client read it. */
    record DeleteSwap(String group, String key, KvEntry expected) implements KvCall {

        @Override
        public String toString() {
            return "delete-cas " + key + " at " + expected;
        }
    }

    /** Applies the steps atomically. */
    record Transaction(String group, List<Step> steps) implements KvCall {

        @Override
        public String toString() {
            return steps.stream().map(Step::toString).collect(Collectors.joining("; ", "txn [", "]"));
        }
    }

    /** A step of a transaction. */
    sealed interface Step {

        String key();

        /** Reads a key, or fails the transaction if it is absent. */
        record Read(String key) implements Step {}

        /** Sets a key. */
        record Write(String key, String value) implements Step {}

        /** Sets a key if it is unchanged since it was read, and otherwise fails the transaction. */
        record WriteIf(String key, KvEntry expected, String value) implements Step {}

        /** Fails the transaction if the key has changed since it was read. */
        record Check(String key, KvEntry expected) implements Step {}

        /** Removes a key. */
        record Remove(String key) implements Step {}
    }
}
